/** Writes the commands that reports print, so that they work when pasted into a shell. */
@NullMarked
package dev.earshot.verifier.report.launch;

import org.jspecify.annotations.NullMarked;
