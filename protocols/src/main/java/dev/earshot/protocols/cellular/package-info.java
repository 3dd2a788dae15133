/** Cellular automata: each process computes its next state from those of its neighbours. */
@Api
package dev.earshot.protocols.cellular;

import dev.earshot.specs.api.Api;
