/**
 * Communication predicates by name: what each means, where it comes from, and heard-of sets that satisfy it.
 *
 * <p>{@link dev.earshot.specs.heardof.PerRound} has those on heard-of sets,
 * {@link dev.earshot.specs.heardof.ValueFaults} those on altered messages. A specification assumes a predicate of every
 * round, or asks it of the good rounds of a termination:
 *
 * <pre>{@code
 * spec.assume(PerRound.noSplit());
 * spec.termination("all decide")
 *         .when(PerRound.uniformMoreThan(2, 3))
 *         .then("all have decided", Consensus.allDecided());
 * }</pre>
 */
@Api
package dev.earshot.specs.heardof;

import dev.earshot.specs.api.Api;
