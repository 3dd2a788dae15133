/** The parts of a sequence, as its engines and claims see them. */
@NullMarked
package dev.earshot.specs.engine.parts;

import org.jspecify.annotations.NullMarked;
