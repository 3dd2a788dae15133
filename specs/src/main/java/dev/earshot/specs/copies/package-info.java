/** Loads an algorithm's classes a second time, perhaps changed, and copies objects into them. */
@NullMarked
package dev.earshot.specs.copies;

import org.jspecify.annotations.NullMarked;
