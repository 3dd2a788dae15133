/**
 * Groups in virtual time: seeded, deterministic, in one thread.
 *
 * <p>A {@link dev.earshot.runtime.sim.Simulation} takes a {@linkplain dev.earshot.runtime.policy policy} and
 * {@linkplain dev.earshot.runtime.faults faults}. An {@link dev.earshot.runtime.sim.Episode} is one instance in it:
 *
 * <pre>{@code
 * Protocol<LastVoting<Integer>> protocol = Protocol.of(LastVoting<Integer>::new);
 * Simulation<LastVoting<Integer>> simulation = new Simulation<>(protocol, 3, policy, faults, 0);
 * Episode<LastVoting<Integer>> episode = Episode.start(simulation, protocol, 1, List.of(3, 1, 2));
 * while (!episode.isOver() && simulation.advance(Duration.ofMinutes(1).toNanos())) {
 *     // one event at a time
 * }
 * episode.finish();
 * Optional<Episode.Result> result = episode.result(0);
 * }</pre>
 */
@Api
package dev.earshot.runtime.sim;

import dev.earshot.specs.api.Api;
