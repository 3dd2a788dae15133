package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.GroupFileOptions;
import dev.earshot.cli.options.InsecureOption;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.log.LogClient;
import dev.earshot.log.LogException;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that asks the members of a running log. */
abstract class LogClientCommand extends Question {
    @Parameters(index = "0", paramLabel = "GROUP", description = "The file of the group, in HOCON.")
    Path file = Path.of("");

    @Option(names = "--log", paramLabel = "NAME", description = "The log (default: kv, that of the key-value store).")
    String log = KeyValueStore.LOG;

    @Option(
            names = "--patience",
            paramLabel = "DURATION",
            converter = OptionValues.Span.class,
            description = "How long to wait for an answer (default: 10s).")
    Duration patience = Duration.ofSeconds(10);

    @Mixin
    InsecureOption insecure = new InsecureOption();

    abstract Answer ask(Console console, GroupConfig group, LogClient client);

    @Override
    protected final Answer answer(Console console) {
        GroupConfig group = GroupFileOptions.read(console, file);
        try (LogClient client = connect(console, group)) {
            return ask(console, group, client);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof LogException failure)) {
                throw e;
            }
            if (failure.reason() == LogException.Reason.REFUSED) {
                throw new InputException(failure.getMessage(), failure);
            }
            String trouble =
                    failure.getMessage() + (failure.mayHaveBeenApplied() ? "; the change may still take effect" : "");
            return new Answer(Exit.UNDECIDED, trouble + "\n", Map.of("trouble", trouble), Map.of("answered", false));
        }
    }

    private LogClient connect(Console console, GroupConfig group) {
        try {
            LogClient.Builder builder = LogClient.builder().patience(patience).notices(console.err()::println);
            return (insecure.allowed ? builder.insecure() : builder).connect(group, log);
        } catch (IllegalArgumentException e) {
            throw new InputException(e.getMessage(), e);
        }
    }
}
