package dev.earshot.experiments.run;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.WarmUpRule;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.specs.lockstep.CodeIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Where runs come from: the experiment, its code, and the machine where that matters. */
public final class Origin {
    /** What stands before the name of each code or file. */
    static final String CONTENT_OF = "content of ";

    /** More than the largest grid has: a line for each key, and one for each value that names code or a file. */
    private static final int MAX_LINES = 200_000;

    /** Hashed on first use, and once. */
    private static final class Code {
        static final String HASH = CodeIdentity.ofEarshot(ExperimentRunner.class);
    }

    private Origin() {}

    /** The hash of Earshot's code that makes the runs of experiments. */
    static String earshot() {
        return Code.HASH;
    }

    /**
     * A text that two experiments share if runs of one are runs of the other; how many runs there are does not matter.
     */
    static String of(Experiment experiment) {
        return of(experiment, machine(), earshot(), experiment.origins());
    }

    /** The same, for runs that were made on another {@linkplain #machine machine}, or by code with other hashes. */
    static String of(Experiment experiment, Map<String, String> machine, String earshot, Map<String, String> origins) {
        StringBuilder text =
                new StringBuilder("experiment: " + experiment.name() + "\nseed: " + experiment.seed() + "\n");
        experiment.namedAxes().forEach((key, values) -> line(text, key.word(), values));
        if (experiment.namedAxes().containsKey(Key.WARM_UP)
                && WarmUpRule.of(experiment.settings().get(0)) == WarmUpRule.BEFORE) {
            line(text, WarmUpRule.KEY, WarmUpRule.BEFORE.word());
        }
        if (experiment.settings().stream()
                .anyMatch(setting -> setting.workload().real())) {
            // what is measured in real time is measured of this machine
            machine.forEach((name, value) -> line(text, name, value));
        }
        // Earshot first, as what users wrote uses it, and would be said to have changed
        line(text, CONTENT_OF + "Earshot", earshot);
        origins.forEach((name, hash) -> line(text, CONTENT_OF + name, hash));
        return text.toString();
    }

    private static void line(StringBuilder text, String name, Object value) {
        text.append(name).append(": ").append(value).append('\n');
    }

    /** What this JVM runs on. */
    public static Map<String, String> machine() {
        Map<String, String> machine = new LinkedHashMap<>();
        machine.put("java", System.getProperty("java.vm.name") + " " + System.getProperty("java.runtime.version"));
        machine.put("system", System.getProperty("os.name") + " " + System.getProperty("os.arch"));
        machine.put("cores", "" + Runtime.getRuntime().availableProcessors());
        return machine;
    }

    /** Whether the folder has a study. */
    public static boolean hasStudy(Path folder) {
        return Files.exists(folder.resolve(ResultFolder.IDENTITY));
    }

    /** The name of the study in the folder; empty if it has none. */
    public static Optional<String> name(Path folder) {
        return value(lines(folder), "experiment");
    }

    /** Whether the runs in the folder were made by the code of this Earshot. */
    public static boolean isOfThisEarshot(Path folder) {
        return value(lines(folder), CONTENT_OF + "Earshot").equals(Optional.of(earshot()));
    }

    /** The {@link Experiment#origins} with which the runs in the folder were made. */
    public static Map<String, String> contents(Path folder) {
        Map<String, String> hashes = new LinkedHashMap<>();
        OriginComparison.facts(lines(folder)).forEach((name, hash) -> {
            if (name.startsWith(CONTENT_OF)) {
                hashes.put(name.substring(CONTENT_OF.length()), hash);
            }
        });
        hashes.remove("Earshot");
        return hashes;
    }

    /** Whether the folder has a study in which the key has just this value. */
    public static boolean has(Path folder, Key key, String value) {
        List<String> lines = lines(folder);
        return !lines.isEmpty()
                && value(lines, key.word())
                        .map(List.of(value).toString()::equals)
                        .orElse(!key.isNamed(List.of(value)));
    }

    /** Whether the folder has a study with a warm-up that is {@link WarmUpRule#WITHIN} its instances. */
    public static boolean warmsUpWithin(Path folder) {
        List<String> lines = lines(folder);
        return value(lines, Key.WARM_UP.word()).isPresent()
                && value(lines, WarmUpRule.KEY).isEmpty();
    }

    /** What {@code default} stood for when the folder's study was begun; empty if it has no such rules. */
    public static Optional<String> defaultRules(Path folder) {
        return rules(lines(folder))
                .flatMap(text -> RuleSet.defaultIn(text).stream())
                .findFirst();
    }

    private static Stream<String> rules(List<String> lines) {
        String rules = value(lines, Key.RULES.word()).orElse(Key.RULES.ifUnnamed());
        return Stream.of(rules.replaceAll("[\\[\\]]", "").split(", "));
    }

    /** What the lines of an origin say after this name. */
    static Optional<String> value(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .findFirst();
    }

    private static List<String> lines(Path folder) {
        try {
            return read(folder);
        } catch (IOException e) {
            // there is no study, or opening the folder reports why it cannot be read
            return List.of();
        }
    }

    /** The lines of the origin that is stored in the folder. */
    static List<String> read(Path folder) throws IOException {
        List<String> lines = new ArrayList<>();
        ResultLineReader.read(folder.resolve(ResultFolder.IDENTITY), (line, number) -> {
            if (number <= MAX_LINES) {
                lines.add(line);
            }
        });
        return lines;
    }
}
