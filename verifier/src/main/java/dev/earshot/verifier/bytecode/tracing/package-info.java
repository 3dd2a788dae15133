/**
 * Edited copies of an algorithm's classes: one without its measures, and one whose code tells which fields of a process
 * it reads and writes, and where.
 */
@NullMarked
package dev.earshot.verifier.bytecode.tracing;

import org.jspecify.annotations.NullMarked;
