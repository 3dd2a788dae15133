/** Values for the parameters that nobody has given. */
@NullMarked
package dev.earshot.verifier.verdict.parameters;

import org.jspecify.annotations.NullMarked;
