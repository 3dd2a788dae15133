/**
 * Explicit-state exploration of the real code for small n: every run, without reading it.
 *
 * <p>{@link dev.earshot.verifier.explore.Explorer} takes the options of {@link dev.earshot.verifier.explore.question}
 * and gives the results of {@link dev.earshot.verifier.explore.answer}:
 *
 * <pre>{@code
 * Exploration exploration = Explorer.explore(Protocol.of(HalfRule::new), ExplorationOptions.of(2));
 * boolean isRefuted = exploration instanceof Exploration.Refuted;
 * }</pre>
 */
@Api
package dev.earshot.verifier.explore;

import dev.earshot.specs.api.Api;
