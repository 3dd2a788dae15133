/** Replaces numbers that are too large for a search in small groups. */
@NullMarked
package dev.earshot.verifier.prove.smt.numbers;

import org.jspecify.annotations.NullMarked;
