/** Hashes, files, quoting and the blocks of pages, for all modules. Nothing here knows of algorithms. */
@NullMarked
package dev.earshot.specs.engine.plumbing;

import org.jspecify.annotations.NullMarked;
