/** Records what the clients of a key-value store saw, for checks of linearizability. */
@NullMarked
package dev.earshot.log.history;

import org.jspecify.annotations.NullMarked;
