/** The commands that run and look at a replicated log. */
@NullMarked
package dev.earshot.cli.log;

import org.jspecify.annotations.NullMarked;
