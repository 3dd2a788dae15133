/** A key-value state machine with the semantics of Redis's strings. */
@NullMarked
package dev.earshot.log.service.kv;

import org.jspecify.annotations.NullMarked;
