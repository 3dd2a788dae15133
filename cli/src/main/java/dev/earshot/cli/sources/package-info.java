/** Gets from a user's sources to class files that are up to date. */
@NullMarked
package dev.earshot.cli.sources;

import org.jspecify.annotations.NullMarked;
