/** Carries the state of a log from one group to a new one. */
@NullMarked
package dev.earshot.log.backup;

import org.jspecify.annotations.NullMarked;
