package dev.earshot.cli.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.Repository;
import dev.earshot.specs.heavy.PartInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Checks that a heavy pass of the corpus is keyed by all code that {@code verify} has executed. The class path cannot
 * enforce that, since it has the code of the other commands too. A class is initialised before its code runs.
 */
final class ExecutedCode {
    private static final Pattern INITIALISED = Pattern.compile("Initializing '(dev/earshot/(\\w+)/[\\w/]+)");

    /** By package, the modules of which only some sources are inputs. */
    private static final Map<String, String> MODULES =
            Map.of("cli", "cli", "runtime", "rounds-runtime", "experiments", "experiments", "log", "replicated-log");

    private ExecutedCode() {}

    /** Makes a JVM write the classes that it initialises to the file. */
    static String jvmOption(Path log) {
        return "-Xlog:class+init=info:file=\"" + log + "\":none:filecount=0";
    }

    /** Fails unless the source of each class in such a log is an input of the corpus. */
    static void assertAmongInputs(String log) throws IOException {
        assertThat(INITIALISED.matcher(log).find())
                .as("the JVM logs what it initialises")
                .isTrue();
        Path root = Repository.root();
        Path table = root.resolve(PartInputs.TABLE);
        // a heavy part runs in a copy that has its inputs and nothing else
        Predicate<String> isInput = Files.exists(table)
                ? PartInputs.of("cli", "CorpusTest", List.of(), Files.readAllLines(table))::contains
                : source -> Files.exists(root.resolve(source));
        List<String> others = INITIALISED
                .matcher(log)
                .results()
                .filter(type ->
                        MODULES.containsKey(type.group(2)) && !type.group(1).contains("/cli/corpus/"))
                .map(type -> MODULES.get(type.group(2)) + "/src/main/java/" + type.group(1) + ".java")
                .distinct()
                .filter(isInput.negate())
                .toList();
        assertThat(others)
                .as("verify executes this code; list it for CorpusTest in " + PartInputs.TABLE)
                .isEmpty();
    }
}
