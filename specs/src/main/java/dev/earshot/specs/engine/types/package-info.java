/** The declared types of states, messages, inputs and outputs, of which their shapes are derived. */
@NullMarked
package dev.earshot.specs.engine.types;

import org.jspecify.annotations.NullMarked;
