/** What the deterministic member takes from the world around it, and what it tells that world. */
@NullMarked
package dev.earshot.log.ports;

import org.jspecify.annotations.NullMarked;
