/** Serves the key-value store to Redis clients, in RESP2 or RESP3. */
@NullMarked
package dev.earshot.log.service.resp;

import org.jspecify.annotations.NullMarked;
