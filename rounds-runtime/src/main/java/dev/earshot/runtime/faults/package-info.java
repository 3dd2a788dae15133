/** Injected faults, as data. */
@Api
package dev.earshot.runtime.faults;

import dev.earshot.specs.api.Api;
