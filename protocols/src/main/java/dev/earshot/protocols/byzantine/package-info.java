/** Agreement where messages may be altered. */
@Api
package dev.earshot.protocols.byzantine;

import dev.earshot.specs.api.Api;
