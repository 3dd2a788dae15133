/** Writes the trace of a verification's attempts as tab-separated values. */
@NullMarked
package dev.earshot.cli.attempts;

import org.jspecify.annotations.NullMarked;
