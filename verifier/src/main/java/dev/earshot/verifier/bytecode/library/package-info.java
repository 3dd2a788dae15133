/** The table of the library methods that an algorithm may call. */
@NullMarked
package dev.earshot.verifier.bytecode.library;

import org.jspecify.annotations.NullMarked;
