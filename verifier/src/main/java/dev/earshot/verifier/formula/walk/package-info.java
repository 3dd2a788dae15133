/** Walks that take each shared part of a term once. */
@NullMarked
package dev.earshot.verifier.formula.walk;

import org.jspecify.annotations.NullMarked;
