/** Bounds the time of native calls that may hang. */
@NullMarked
package dev.earshot.verifier.prove.smt.watchdog;

import org.jspecify.annotations.NullMarked;
