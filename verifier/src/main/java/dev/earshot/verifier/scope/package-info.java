/** What a verdict rests on, as data. */
@Api
@NullMarked
package dev.earshot.verifier.scope;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
