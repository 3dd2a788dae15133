/** One process of one instance as a machine without clock, thread, socket or randomness: events in, effects out. */
@Api
package dev.earshot.runtime.core;

import dev.earshot.specs.api.Api;
