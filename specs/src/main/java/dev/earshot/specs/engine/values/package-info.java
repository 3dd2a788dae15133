/** The one model of values: their shapes, and the traversal on which copies, orders, aliases and texts are written. */
@NullMarked
package dev.earshot.specs.engine.values;

import org.jspecify.annotations.NullMarked;
