/** Walks that take each shared part of a term once. */
@NullMarked
package dev.earshot.verifier.logic.formula.walk;

import org.jspecify.annotations.NullMarked;
