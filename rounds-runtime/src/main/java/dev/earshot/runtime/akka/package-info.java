/**
 * Groups of processes in one JVM as Akka typed actors; nothing of Akka shows outside.
 *
 * <p>{@link dev.earshot.runtime.akka.Group#of} gives a {@link dev.earshot.runtime.akka.GroupBuilder}, which takes a
 * policy and faults.
 *
 * <pre>{@code
 * try (Group<String, String> group =
 *         Group.of(3, () -> new LastVoting<String>()).start()) {
 *     Decisions<String> decisions =
 *             group.propose(List.of("a", "b", "c")).toCompletableFuture().join();
 *     System.out.println(decisions.value());
 * }
 * }</pre>
 */
@Api
package dev.earshot.runtime.akka;

import dev.earshot.specs.api.Api;
