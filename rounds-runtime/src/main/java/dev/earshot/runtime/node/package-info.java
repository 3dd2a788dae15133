/** One process of a group on a machine of its own, with a real clock, network and disk. */
@Api
package dev.earshot.runtime.node;

import dev.earshot.specs.api.Api;
