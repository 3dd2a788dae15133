/** The one model of the types of states, messages, inputs and outputs, on which every engine builds. */
@NullMarked
package dev.earshot.specs.engine.types;

import org.jspecify.annotations.NullMarked;
