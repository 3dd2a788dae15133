/**
 * The client, which proposes to a group on other machines without being a member.
 *
 * <p>It gives one input for each member:
 *
 * <pre>{@code
 * Client.Settings settings =
 *         new Client.Settings(String.class, PidSet.all(group.n()), 0, Duration.ofSeconds(1), false);
 * try (Client client = Client.connect(group, Protocol.of(LastVoting<String>::new), settings)) {
 *     Decisions<Object> decisions = client.propose(client.next(), inputs)
 *             .toCompletableFuture()
 *             .join();
 *     System.out.println(decisions.value());
 * }
 * }</pre>
 */
@Api
package dev.earshot.runtime.client;

import dev.earshot.specs.api.Api;
