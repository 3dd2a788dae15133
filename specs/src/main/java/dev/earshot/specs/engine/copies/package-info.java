/** Carries objects and outputs over into the copies of an algorithm's classes. */
@NullMarked
package dev.earshot.specs.engine.copies;

import org.jspecify.annotations.NullMarked;
