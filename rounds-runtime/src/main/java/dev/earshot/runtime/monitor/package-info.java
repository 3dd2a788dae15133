/** Checks runs against the reference semantics and against the claims of their algorithms. */
@Api
package dev.earshot.runtime.monitor;

import dev.earshot.specs.api.Api;
