/** The recovery of the rules {@code 0.7}. Stored studies must repeat, so its behaviour is frozen: {@code FrozenRulesTest} pins it. */
@NullMarked
package dev.earshot.runtime.recovery.window;

import org.jspecify.annotations.NullMarked;
