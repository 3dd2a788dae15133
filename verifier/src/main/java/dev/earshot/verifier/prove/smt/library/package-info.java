/** Keeps native libraries unpacked between starts. */
@NullMarked
package dev.earshot.verifier.prove.smt.library;

import org.jspecify.annotations.NullMarked;
