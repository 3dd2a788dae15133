/** Random runs in lock-step, and shrinking of failing ones. */
@Api
package dev.earshot.specs.sampling;

import dev.earshot.specs.api.Api;
