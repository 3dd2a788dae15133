package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Models;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingLine;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The keys of experiments that say how one instance runs, as options of a command. */
public final class SettingOptions {
    private static final EnumSet<Key> ELSEWHERE = EnumSet.of(
            Key.PROTOCOL,
            Key.N,
            Key.INPUTS,
            Key.LOAD,
            Key.INSTANCES,
            Key.DURATION,
            Key.END,
            Key.SYNCHRONY,
            Key.ENGINE,
            Key.MONITOR,
            Key.FIRST_COORDINATOR,
            Key.GOOD_ROUNDS);

    /** Where a command has another default than experiments: on Akka messages take the time that they take. */
    private static final Map<String, Map<Key, String>> DEFAULTS =
            Map.of("run", Map.of(Key.DELAY, "none", Key.LIMIT, "30s", Key.SUSPECT_AFTER, "1s"));

    private SettingOptions() {}

    /** Adds an option for each key. */
    public static void add(CommandSpec spec) {
        for (Key key : keys()) {
            spec.addOption(OptionSpec.builder("--" + key.word())
                    .type(String.class)
                    .paramLabel(key.word().toUpperCase(Locale.ROOT))
                    .hidden(refusal(spec, key).isPresent())
                    .defaultValue(byDefault(spec, key))
                    .description(key.help() + " (default: " + byDefault(spec, key) + ").")
                    .build());
        }
    }

    /** Why the command takes no value of the key. It knows the option to say so. */
    private static Optional<String> refusal(CommandSpec spec, Key key) {
        if (key == Key.WARM_UP) {
            return Optional.of(
                    "is for studies only, and " + spec.name() + " measures every instance; use earshot experiment");
        }
        return key == Key.JOURNAL && spec.name().equals("run")
                ? Optional.of(
                        "is for virtual time only; use earshot simulate, or give --processes in its place, so that each process has a real journal")
                : Optional.empty();
    }

    private static String byDefault(CommandSpec spec, Key key) {
        return DEFAULTS.getOrDefault(spec.name(), Map.of()).getOrDefault(key, key.byDefault());
    }

    /** Whether there is an option for the key. */
    public static boolean isOption(Key key) {
        return !ELSEWHERE.contains(key);
    }

    private static Set<Key> keys() {
        return EnumSet.complementOf(ELSEWHERE);
    }

    /**
     * The single setting that the options describe; reports all errors otherwise.
     *
     * @param others the keys that the command sets itself
     */
    public static Setting setting(
            CommandSpec spec,
            Console console,
            ProtocolOptions protocol,
            Protocol<?> algorithm,
            int n,
            boolean synchronous,
            List<SettingLine> others) {
        List<SettingLine> entries = new ArrayList<>();
        entries.add(entry(Key.PROTOCOL, algorithm.name()));
        entries.add(entry(Key.N, "" + n));
        entries.add(entry(Key.SYNCHRONY, synchronous ? "acknowledged" : "refused"));
        for (Key key : keys()) {
            OptionSpec option = spec.findOption("--" + key.word());
            String text = option == null ? key.byDefault() : option.getValue();
            Optional<String> refusal = refusal(spec, key);
            if (refusal.isPresent() && !text.equals(key.byDefault())) {
                throw new InputException("--" + key.word() + " " + refusal.get());
            }
            entries.add(entry(key, text));
        }
        entries.addAll(others);
        ClassPath classes = protocol.classPath.get(console);
        classes.checkClassesIn(entries);
        Models models = new Models(classes.loader(), console.directory());
        Experiment experiment = Experiment.of(entries, (text, count) -> algorithm, models);
        noteFilesRead(console, experiment);
        return experiment.onlySetting();
    }

    /** Says in one line for each delay file what was read from it. */
    public static void noteFilesRead(Console console, Experiment experiment) {
        experiment.settings().stream()
                .flatMap(setting -> setting.filesRead().stream())
                .distinct()
                .forEach(line -> console.err().println("read " + line));
    }

    private static SettingLine entry(Key key, String text) {
        String option = "--" + key.word();
        return new SettingLine(option, key.word(), List.of(new SettingLine.Value(option, text)));
    }
}
