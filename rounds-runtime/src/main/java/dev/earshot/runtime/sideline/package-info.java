/** The rule {@code sideline}: members agree on who is late, and do without it. */
@NullMarked
package dev.earshot.runtime.sideline;

import org.jspecify.annotations.NullMarked;
