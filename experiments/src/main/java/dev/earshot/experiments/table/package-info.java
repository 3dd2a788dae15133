/** Tables in text files, split into cells whatever their separator and decimal mark. */
@NullMarked
package dev.earshot.experiments.table;

import org.jspecify.annotations.NullMarked;
