/** Shows runs to people: as a table of text, as a space-time diagram, and as a page to step through. */
@NullMarked
package dev.earshot.verifier.report.diagram;

import org.jspecify.annotations.NullMarked;
