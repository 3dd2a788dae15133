/** A value means the same in every engine: one table, with a row for each value and a column for each engine. */
package dev.earshot.protocols.values;
