/** Studies split into shards that run apart, and the files through which these are merged. */
@NullMarked
package dev.earshot.cli.shard;

import org.jspecify.annotations.NullMarked;
