/** Atomic commitment: all commit or none does. */
@Api
package dev.earshot.protocols.commit;

import dev.earshot.specs.api.Api;
