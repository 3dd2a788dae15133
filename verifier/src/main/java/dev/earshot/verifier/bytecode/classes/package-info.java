/** Why code cannot be read: the refusals of the reader, each with its place in the source. */
@Api
@NullUnmarked
package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullUnmarked;
