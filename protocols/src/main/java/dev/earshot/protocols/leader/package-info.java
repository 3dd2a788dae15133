/** One at a time: leaders, leases and locks. */
@Api
package dev.earshot.protocols.leader;

import dev.earshot.specs.api.Api;
