/**
 * Random runs in lock-step, and shrinking of failing ones.
 *
 * <pre>{@code
 * Sample sample = Sampler.of(protocol, 4).runs(10_000).seed(7).sample();
 * }</pre>
 */
@Api
package dev.earshot.specs.sampling;

import dev.earshot.specs.api.Api;
