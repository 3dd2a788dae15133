/** Shows runs to people: as a table of text, as a space-time diagram, and as a page to step through. */
@NullMarked
package dev.earshot.specs.diagram;

import org.jspecify.annotations.NullMarked;
