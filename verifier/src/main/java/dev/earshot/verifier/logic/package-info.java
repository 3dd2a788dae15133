/** Terms and transition systems, which know nothing of Java code or of solvers. */
@NullMarked
package dev.earshot.verifier.logic;

import org.jspecify.annotations.NullMarked;
