/** A copy of an algorithm whose code tells which fields of a process it reads and writes, and where. */
@NullMarked
package dev.earshot.verifier.bytecode.tracing;

import org.jspecify.annotations.NullMarked;
