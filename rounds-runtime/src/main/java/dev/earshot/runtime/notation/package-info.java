/** Policies, and names, as people write them. */
@Api
package dev.earshot.runtime.notation;

import dev.earshot.specs.api.Api;
