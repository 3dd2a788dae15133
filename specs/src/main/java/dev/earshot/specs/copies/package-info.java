/** Carries objects and outputs over into the copies of an algorithm's classes. */
@NullMarked
package dev.earshot.specs.copies;

import org.jspecify.annotations.NullMarked;
