package dev.earshot.cli.shard;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.Command;
import dev.earshot.cli.options.Help;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.experiments.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Starts the command that made some shards, with their runs in place of its own, so that both answer alike. */
@CommandLine.Command(
        name = "merge",
        description = {
            "Merge the shards that experiment, sample or simulate made with --shard.",
            "Output, files and exit code are those of the same command without --shard. If that named a source file, give it again with --classpath."
        })
public final class MergeCommand implements Command {
    @Spec
    CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "SHARDS",
            arity = "1..*",
            description = "Shard files, or folders that were the --out of shards, in any order.")
    List<Path> places = List.of();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Where results go (default: SHARDS if that is one folder, else the command's default).")
    @Nullable
    Path folder;

    @Option(names = "--record", paramLabel = "FILE", description = "For simulate: where to write the first run.")
    @Nullable
    Path record;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            defaultValue = "text",
            converter = OptionValues.OutputFormat.class,
            description = "text or json (default: text)")
    AnswerFormat format = AnswerFormat.TEXT;

    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    @Mixin
    Help help = new Help();

    @Override
    public Exit run(Console console) throws Exception {
        ShardSet shards = ShardSet.read(console, places);
        StudyIdentity study = shards.study();
        CommandLine line = spec.root().subcommands().get(study.command());
        if (line == null || !(line.getCommand() instanceof Shardable command)) {
            throw ShardFile.damaged(shards.name(0), "'" + study.command() + "' is not a command that makes shards");
        } else if (record != null && line.getCommandSpec().findOption("--record") == null) {
            throw new InputException(
                    "--record is for simulate, and these are shards of " + study.command() + "; leave it out");
        }
        try {
            line.parseArgs(arguments(console, study, line).toArray(String[]::new));
        } catch (ParameterException e) {
            throw new InputException(
                    "the options in '" + shards.name(0) + "' cannot be used here: " + e.getMessage(), e);
        }
        useOnlyGivenSources(line.getCommandSpec());
        command.sharding().merge(shards);
        return command.run(console);
    }

    private static void useOnlyGivenSources(CommandSpec options) {
        if (options.userObject() instanceof ClassPathOption path) {
            path.useOnlyGivenSources();
        }
        options.mixins().values().forEach(MergeCommand::useOnlyGivenSources);
    }

    private List<String> arguments(Console console, StudyIdentity study, CommandLine line) {
        List<String> arguments = new ArrayList<>(classPath.given());
        arguments.add("--format=" + format.name().toLowerCase(Locale.ROOT));
        if (folder != null) {
            arguments.add("--out=" + folder);
        } else if (places.size() == 1 && Files.isDirectory(console.resolve(places.get(0)))) {
            arguments.add("--out=" + places.get(0));
        }
        if (record != null) {
            arguments.add("--record=" + record);
        }
        String rules = "--" + Key.RULES.word();
        if (line.getCommandSpec().findOption(rules) != null && !study.facts().containsKey(rules)) {
            arguments.add(rules + "=" + Key.RULES.ifUnnamed());
        }
        arguments.addAll(study.arguments());
        return arguments;
    }
}
