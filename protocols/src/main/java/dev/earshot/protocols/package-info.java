/** The list of algorithms by name. */
@Api
package dev.earshot.protocols;

import dev.earshot.specs.api.Api;
