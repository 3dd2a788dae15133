/** What is known of a claim that is neither proved nor refuted, as data. */
@Api
@NullMarked
package dev.earshot.verifier.diagnosis;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
