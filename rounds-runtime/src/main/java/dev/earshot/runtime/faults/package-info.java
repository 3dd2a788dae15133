/**
 * Injected faults, as data.
 *
 * <p>Groups and simulations take {@link dev.earshot.runtime.faults.Faults}, which may change while instances run.
 * Implement {@link dev.earshot.runtime.faults.Delay} for a distribution of your own.
 *
 * <pre>{@code
 * Faults faults = Faults.seeded(7).loss(0.1).delay(Delay.uniform(Duration.ofMillis(1), Duration.ofMillis(9)));
 * }</pre>
 */
@Api
package dev.earshot.runtime.faults;

import dev.earshot.specs.api.Api;
