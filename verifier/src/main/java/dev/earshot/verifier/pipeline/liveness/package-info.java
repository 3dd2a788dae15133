/** Connects proved termination to the rounds that the runtime delivers on a stable network. */
@NullMarked
package dev.earshot.verifier.pipeline.liveness;

import org.jspecify.annotations.NullMarked;
