/** Broadcast: what one process says, all come to know. */
@Api
package dev.earshot.protocols.broadcast;

import dev.earshot.specs.api.Api;
