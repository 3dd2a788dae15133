/**
 * A member of any number of logs, as one deterministic machine. It has no thread, clock, socket or source of
 * randomness, so the simulation drives the code that is deployed.
 */
@NullMarked
package dev.earshot.log.replica;

import org.jspecify.annotations.NullMarked;
