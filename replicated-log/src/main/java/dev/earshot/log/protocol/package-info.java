/** The consensus protocol that decides each slot of a log, unless the log is given another. */
@Api
@NullMarked
package dev.earshot.log.protocol;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
