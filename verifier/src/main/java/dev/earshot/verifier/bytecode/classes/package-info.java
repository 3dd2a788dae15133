/** Why code cannot be read: the refusals of the reader, each with its place in the source. */
@NullUnmarked
package dev.earshot.verifier.bytecode.classes;

import org.jspecify.annotations.NullUnmarked;
