/** What became of each claim that an author wrote. */
@NullMarked
package dev.earshot.verifier.verdict.account;

import org.jspecify.annotations.NullMarked;
