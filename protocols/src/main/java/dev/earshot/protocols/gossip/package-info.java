/** Gossip: what processes hold only grows, and spreads. */
@Api
package dev.earshot.protocols.gossip;

import dev.earshot.specs.api.Api;
