/** An algorithm as logic: initial states, round relations, what must be defined, and what is claimed. */
@Api
package dev.earshot.verifier.transition;

import dev.earshot.specs.api.Api;
