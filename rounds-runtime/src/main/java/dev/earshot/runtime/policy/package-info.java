/**
 * When a process closes a round: how much it waits for, for how long, and whether it catches up with others.
 *
 * <p>Groups, members and simulations take a {@link dev.earshot.runtime.policy.RoundPolicy}. Implement
 * {@link dev.earshot.runtime.policy.TimeoutPolicy} for timeouts of your own.
 *
 * <pre>{@code
 * RoundPolicy policy = RoundPolicy.of(TimeoutPolicy.backoff(Duration.ofMillis(20), 2, Duration.ofSeconds(1)))
 *         .withClosing(Closing.ALL);
 * }</pre>
 */
@Api
package dev.earshot.runtime.policy;

import dev.earshot.specs.api.Api;
