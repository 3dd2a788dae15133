/** What a verdict rests on, as data. */
@NullMarked
package dev.earshot.verifier.scope;

import org.jspecify.annotations.NullMarked;
