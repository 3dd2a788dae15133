package dev.earshot.cli.shard;

import dev.earshot.cli.console.InputException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** Whether a command makes all its runs, makes those of one shard, or takes them from all shards. */
public final class ShardOption {
    @Option(
            names = "--shard",
            paramLabel = "I/K",
            converter = Shard.Converter.class,
            description = "Make only part I of K of the runs, counted from 0, and keep it under --out for merge.")
    @Nullable
    Shard shard;

    private @Nullable ShardSet merged;

    /**
     * The shard to make, if one is asked for.
     *
     * @throws InputException if the command has an option that a shard cannot serve
     */
    public Optional<Shard> shard(CommandSpec command) {
        if (shard != null && isGiven(command, "--workers")) {
            throw new InputException("--shard and --workers are two ways to spread runs; leave out one of them");
        } else if (shard != null && isGiven(command, "--record")) {
            throw new InputException("a shard records no run; give --record to earshot merge instead");
        }
        return Optional.ofNullable(shard);
    }

    /** Whether the command has this option, and it has a value. */
    public static boolean isGiven(CommandSpec command, String name) {
        OptionSpec option = command.findOption(name);
        return option != null && option.getValue() != null;
    }

    /** The shards that have the runs, if the command was started by {@code merge}. */
    public Optional<ShardSet> merged() {
        return Optional.ofNullable(merged);
    }

    void merge(ShardSet shards) {
        merged = shards;
    }
}
