/**
 * The meaning of an algorithm: in every round all send, each hears of some, each updates.
 *
 * <p>A {@link dev.earshot.specs.lockstep.Protocol} is an algorithm with its claims, and is what every engine takes.
 * {@link dev.earshot.specs.lockstep.Lockstep} executes it on given heard-of sets:
 *
 * <pre>{@code
 * Lockstep<?> run = Lockstep.start(Protocol.of(OneThirdRule<Integer>::new), List.of(3, 1, 2));
 * run.step(HeardOfSets.complete(3));
 * run.step(HeardOfSets.complete(3));
 * Optional<?> decision = run.output(Pid.of(0)); // 1
 * }</pre>
 *
 * <p>A unit test uses a {@link dev.earshot.specs.lockstep.Scenario}, which also checks the claims.
 */
@Api
package dev.earshot.specs.lockstep;

import dev.earshot.specs.api.Api;
