/**
 * Checks runs against the reference semantics and against the claims of their algorithms.
 *
 * <p>{@link dev.earshot.runtime.monitor.RunFacts} says which predicates a recorded run satisfied, and so whether a
 * proof covers it:
 *
 * <pre>{@code
 * RunFacts facts = RunFacts.of(protocol, episode.record());
 * boolean isCovered = facts.keptAssumptions();
 * }</pre>
 */
@Api
package dev.earshot.runtime.monitor;

import dev.earshot.specs.api.Api;
