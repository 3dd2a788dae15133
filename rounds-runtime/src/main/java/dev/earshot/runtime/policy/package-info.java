/** When a process closes a round: how much it waits for, for how long, and whether it catches up with others. */
@Api
package dev.earshot.runtime.policy;

import dev.earshot.specs.api.Api;
