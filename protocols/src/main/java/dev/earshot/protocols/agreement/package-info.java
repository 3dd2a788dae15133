/** Agreement in synchronous systems, in a number of rounds known beforehand. */
@Api
package dev.earshot.protocols.agreement;

import dev.earshot.specs.api.Api;
