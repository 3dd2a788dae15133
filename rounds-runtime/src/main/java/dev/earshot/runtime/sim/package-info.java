/** Groups in virtual time: seeded, deterministic, in one thread. */
@Api
package dev.earshot.runtime.sim;

import dev.earshot.specs.api.Api;
