/** What became of each claim that an author wrote. */
@NullMarked
package dev.earshot.specs.account;

import org.jspecify.annotations.NullMarked;
