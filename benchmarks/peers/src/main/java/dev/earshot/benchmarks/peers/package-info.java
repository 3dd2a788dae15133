/** Other libraries' replicated logs, set up for the driver of {@link dev.earshot.benchmarks.log}. */
@NullMarked
package dev.earshot.benchmarks.peers;

import org.jspecify.annotations.NullMarked;
