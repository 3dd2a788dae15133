/** Replicated logs: a new leader finds out what earlier ones may have committed. */
@Api
package dev.earshot.protocols.log;

import dev.earshot.specs.api.Api;
