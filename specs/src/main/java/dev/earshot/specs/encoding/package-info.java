/** Turns the bytes of a user's file into text. */
@NullMarked
package dev.earshot.specs.encoding;

import org.jspecify.annotations.NullMarked;
