/** What a model of timeouts, delays or losses knows of the run that it is part of. */
@Api
@NullMarked
package dev.earshot.runtime.model;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
