/** The rules by which rounds make progress on a stable network, whatever their {@code enough} says. */
@NullMarked
package dev.earshot.runtime.progress;

import org.jspecify.annotations.NullMarked;
