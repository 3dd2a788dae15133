/** The results of an exploration: verdicts by claim, counterexamples, fair cycles and state graphs. */
@Api
@NullUnmarked
package dev.earshot.verifier.explore.answer;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullUnmarked;
