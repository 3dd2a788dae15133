/** A bounded number of values as one value. */
@Api
package dev.earshot.specs.slots;

import dev.earshot.specs.api.Api;
