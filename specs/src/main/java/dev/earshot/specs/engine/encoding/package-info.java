/** Turns the bytes of a user's file into text. */
@NullMarked
package dev.earshot.specs.engine.encoding;

import org.jspecify.annotations.NullMarked;
