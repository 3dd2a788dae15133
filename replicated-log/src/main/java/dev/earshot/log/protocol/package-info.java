/** The consensus protocol that decides each slot of a log, unless the log is given another. */
@NullMarked
package dev.earshot.log.protocol;

import org.jspecify.annotations.NullMarked;
