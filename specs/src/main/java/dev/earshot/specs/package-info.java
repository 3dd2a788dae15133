/** What authors of algorithms write: processes, their rounds, and what they claim. */
@Api
package dev.earshot.specs;

import dev.earshot.specs.api.Api;
