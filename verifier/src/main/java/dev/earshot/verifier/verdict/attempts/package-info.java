/** The trace of what a verification has tried. It has no influence on a result. */
@NullMarked
package dev.earshot.verifier.verdict.attempts;

import org.jspecify.annotations.NullMarked;
