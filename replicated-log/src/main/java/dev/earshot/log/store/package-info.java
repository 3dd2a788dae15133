/** What a member keeps of its logs: entries in shared segments, and a snapshot of each log. */
@NullMarked
package dev.earshot.log.store;

import org.jspecify.annotations.NullMarked;
