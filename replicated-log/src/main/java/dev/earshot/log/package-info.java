/** A replicated state machine on a log of proved consensus instances. Start with {@link dev.earshot.log.LocalGroup}. */
@Api
@NullMarked
package dev.earshot.log;

import dev.earshot.specs.api.Api;
import org.jspecify.annotations.NullMarked;
