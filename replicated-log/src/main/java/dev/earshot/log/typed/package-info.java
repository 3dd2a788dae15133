/** A typed actor in front of a replicated log. */
@Api
@NullMarked
package dev.earshot.log.typed;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
