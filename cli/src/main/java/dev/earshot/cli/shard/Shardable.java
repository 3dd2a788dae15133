package dev.earshot.cli.shard;

import dev.earshot.cli.options.Command;

/** A command that takes {@code --shard}. */
public interface Shardable extends Command {
    /** Its option. */
    ShardOption sharding();
}
