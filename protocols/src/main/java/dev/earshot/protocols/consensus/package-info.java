/** Consensus: all decide one of the initial values. */
@Api
package dev.earshot.protocols.consensus;

import dev.earshot.specs.api.Api;
