/** Schedules and traces as files in Apalache's Informal Trace Format, a JSON format. */
@Api
package dev.earshot.specs.itf;

import dev.earshot.specs.api.Api;
