/** The folder in which a member or a log keeps its files. */
@NullMarked
package dev.earshot.runtime.storage;

import org.jspecify.annotations.NullMarked;
