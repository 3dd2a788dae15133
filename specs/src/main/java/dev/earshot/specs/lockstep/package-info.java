/** The meaning of an algorithm: in every round all send, each hears of some, each updates. */
@Api
package dev.earshot.specs.lockstep;

import dev.earshot.specs.api.Api;
