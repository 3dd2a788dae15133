/** What a member counts, for Micrometer and Prometheus. */
@Api
package dev.earshot.runtime.metrics;

import dev.earshot.specs.api.Api;
