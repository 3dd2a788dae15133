/** What a verdict rests on, and why a claim is open, as data. */
@Api
@NullMarked
package dev.earshot.verifier.verdict;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
