/** Tests a log of real JVMs under kills, pauses and partitions. */
@NullMarked
package dev.earshot.log.processes;

import org.jspecify.annotations.NullMarked;
