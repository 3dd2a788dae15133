/** Takes values apart and copies them, so that each process owns its collections, arrays and helper objects. */
@NullMarked
package dev.earshot.specs.engine.values;

import org.jspecify.annotations.NullMarked;
