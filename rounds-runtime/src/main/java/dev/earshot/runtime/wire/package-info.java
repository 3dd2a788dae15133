/** What members on several machines say to each other and to their clients. */
@Api
package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Api;
