package dev.earshot.cli.shard;

import dev.earshot.cli.options.Version;
import dev.earshot.experiments.Key;
import dev.earshot.runtime.progress.RuleSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * All that decides the results of a command: its options, and the hashes of the code and files that it uses. Shards can
 * be merged if their studies are equal.
 *
 * @param facts the values of each, by name
 */
public record StudyIdentity(Map<String, List<String>> facts) {
    static final String VERSION = "Earshot";

    /** What stands before the name of code or of a file whose hash follows. */
    static final String CONTENT = "content of ";

    /** The name of the hash of Earshot's own code. */
    static final String CODE = CONTENT + "Earshot";

    private static final String COMMAND = "command";
    private static final String PROTOCOL = "protocol";

    /**
     * Options that say where things are and how they are made or shown. They are never taken from a shard, so that a
     * file cannot choose which code is loaded or where output goes. The keys of {@code --set} are facts of their own.
     */
    private static final Set<String> LOCAL = Set.of(
            "--shard",
            "--out",
            "--record",
            "--format",
            "--classpath",
            "--launcher",
            "--of-build",
            "--threads",
            "--workers",
            "--insecure",
            "--help",
            "--set");

    /** Copies the map in its order. */
    public StudyIdentity {
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
    }

    /**
     * The command with its options, in this version of Earshot.
     *
     * @param code the hash of Earshot's classes that make its runs
     */
    public static StudyIdentity of(CommandSpec command, String code) {
        Map<String, List<String>> facts = new LinkedHashMap<>();
        facts.put(VERSION, List.of(version()));
        facts.put(COMMAND, List.of(command.name()));
        command.positionalParameters().stream()
                .filter(parameter -> parameter.paramLabel().equals("ALGORITHM"))
                .forEach(parameter -> facts.put(PROTOCOL, List.copyOf(parameter.stringValues())));
        for (OptionSpec option : command.options()) {
            if (!LOCAL.contains(option.longestName())) {
                values(option).ifPresent(values -> facts.put(option.longestName(), values));
            }
        }
        facts.computeIfPresent(
                "--" + Key.RULES.word(),
                (name, values) -> values.stream().map(RuleSet::pinned).toList());
        return new StudyIdentity(facts).with(CODE, List.of(code));
    }

    private static Optional<List<String>> values(OptionSpec option) {
        Object value = option.getValue();
        if (value instanceof Boolean on) {
            return on ? Optional.of(List.of()) : Optional.empty();
        }
        return option.stringValues().isEmpty()
                ? Optional.ofNullable(option.defaultValue()).map(List::of)
                : Optional.of(List.copyOf(option.stringValues()));
    }

    /** The version of this Earshot. */
    static String version() {
        return new Version().getVersion()[0].substring("earshot ".length());
    }

    /** With a further fact. */
    public StudyIdentity with(String name, List<String> values) {
        Map<String, List<String>> more = new LinkedHashMap<>(facts);
        more.put(name, List.copyOf(values));
        return new StudyIdentity(more);
    }

    /** With the hash of code or of a file. */
    public StudyIdentity withContent(String name, String hash) {
        return with(CONTENT + name, List.of(hash));
    }

    /** The facts whose names begin with the prefix, by the rest of their names. */
    public Map<String, List<String>> under(String prefix) {
        Map<String, List<String>> found = new LinkedHashMap<>();
        facts.forEach((name, values) -> {
            if (name.startsWith(prefix)) {
                found.put(name.substring(prefix.length()), values);
            }
        });
        return found;
    }

    /** The version of the Earshot that makes its runs. */
    public String earshot() {
        return text(VERSION);
    }

    /** The hash of that Earshot's code. */
    public String code() {
        return text(CODE);
    }

    /** The hashes of other code and of files, by their names. */
    public Map<String, String> contents() {
        Map<String, String> hashes = new LinkedHashMap<>();
        under(CONTENT).keySet().forEach(name -> hashes.put(name, text(CONTENT + name)));
        hashes.remove(VERSION);
        return hashes;
    }

    String command() {
        return text(COMMAND);
    }

    /** The values of a fact, for a message. */
    String text(String name) {
        return String.join(", ", facts.getOrDefault(name, List.of()));
    }

    /** The arguments that give the command these options. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>(options(name -> true));
        if (facts.containsKey(PROTOCOL)) {
            arguments.addAll(List.of("--", text(PROTOCOL)));
        }
        return arguments;
    }

    /** The options that the command has been given with other values than its defaults, apart from some. */
    public static List<String> givenOptions(CommandSpec command, List<String> without) {
        StudyIdentity study = of(command, "");
        return study.options(name -> !without.contains(name)
                && !study.text(name).equals(command.findOption(name).defaultValue()));
    }

    private List<String> options(Predicate<String> wanted) {
        List<String> options = new ArrayList<>();
        facts.forEach((name, values) -> {
            if (name.matches("--[a-z-]+") && !LOCAL.contains(name) && wanted.test(name)) {
                options.addAll(
                        values.isEmpty()
                                ? List.of(name)
                                : values.stream()
                                        .map(value -> name + "=" + value)
                                        .toList());
            }
        });
        return options;
    }

    /** The name of the first fact in which the other differs. */
    Optional<String> difference(StudyIdentity other) {
        return differences(other).stream().findFirst();
    }

    /** The names of all facts in which the other differs. */
    List<String> differences(StudyIdentity other) {
        return Stream.concat(facts.keySet().stream(), other.facts.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(facts.get(name), other.facts.get(name)))
                .toList();
    }

    /** A fact, for a message, as in {@code --seed 7}. */
    String show(String name) {
        if (!facts.containsKey(name)) {
            return "no " + name;
        }
        String text = text(name);
        return (name + " " + (name.startsWith(CONTENT) ? text.replaceAll("([0-9a-f]{12})[0-9a-f]+", "$1") : text))
                .strip();
    }
}
