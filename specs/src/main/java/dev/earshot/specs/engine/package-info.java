/** The parts that the engines share, and that an author never sees. */
@NullMarked
package dev.earshot.specs.engine;

import org.jspecify.annotations.NullMarked;
