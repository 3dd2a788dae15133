/** The options of an exploration: group size, values, bounds and fairness. */
@Api
@NullUnmarked
package dev.earshot.verifier.explore.question;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullUnmarked;
