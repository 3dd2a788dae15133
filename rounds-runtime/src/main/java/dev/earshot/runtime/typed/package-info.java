/** A member as a typed actor in the application's own actor system and cluster. */
@Api
@NullMarked
package dev.earshot.runtime.typed;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
