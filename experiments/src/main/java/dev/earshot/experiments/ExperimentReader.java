package dev.earshot.experiments;

import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.runtime.notation.QuantityNormaliser;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.text.UnknownFormException;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds an experiment from entries, collecting all errors before it reports them. */
final class ExperimentReader {
    static final String DEFAULT_NAME = "experiment";

    /** What an experiment has besides the keys of its grid. */
    private static final List<String> OTHERS = List.of(
            "experiment",
            "question",
            "repetitions",
            "seed",
            "until",
            "x",
            "goal",
            "plot-x",
            "plot-y",
            "x-label",
            "y-label",
            "legend",
            "plots",
            "rows",
            Experiment.SOURCES,
            WarmUpRule.KEY);

    /** More settings than anybody means. */
    private static final long MOST_SETTINGS = 100_000;

    private static final int MAX_PROBLEMS = 100;
    private static final int MAX_VALUE_LENGTH = 10_000;

    /** A comma that is not within parentheses. */
    private static final Pattern COMMA_BETWEEN_VALUES = Pattern.compile(" *, *(?![^(]*\\))");

    private final ProtocolSource protocols;
    private final Models models;
    /** Whether values are only labels, apart from those of the {@link Workload}. */
    private final boolean isStored;

    private final Map<String, SettingLine> entries = new LinkedHashMap<>();
    /** The places that messages name, in the order of the file. */
    private final List<String> places = new ArrayList<>();
    /** What is wrong, by place. */
    private final Map<String, Set<String>> problems = new LinkedHashMap<>();

    private final SweptArguments arguments = new SweptArguments();
    private boolean warmsUpWithin;

    ExperimentReader(List<SettingLine> given, ProtocolSource protocols, Models models, boolean isStored) {
        // settings share the object of their algorithm, and with it what the monitor has checked
        Map<List<Object>, Protocol<?>> found = new HashMap<>();
        this.protocols = (text, n) -> found.computeIfAbsent(List.of(text, n), any -> protocols.find(text, n));
        this.isStored = isStored;
        this.models = isStored ? models.unparsed() : models.afresh();
        for (SettingLine entry : given) {
            places.add(entry.where());
            entry.values().forEach(value -> places.add(value.where()));
            if (Key.of(entry.key()).isEmpty() && !OTHERS.contains(entry.key())) {
                problem(entry.where(), unknownKey(entry.key()));
            } else if (entry.values().stream().anyMatch(value -> value.text().length() > MAX_VALUE_LENGTH)) {
                problem(
                        entry.where(),
                        "a value of " + entry.key() + " is longer than " + MAX_VALUE_LENGTH
                                + " characters, which is the limit");
            } else {
                entries.put(
                        entry.key(),
                        Key.of(entry.key()).map(key -> canonical(key, entry)).orElse(entry));
            }
        }
    }

    /** Seeds come from the texts, so {@code 20 ms} must become {@code 20ms} to give the same runs. */
    private SettingLine canonical(Key key, SettingLine entry) {
        arguments.forget(key);
        List<SettingLine.Value> values = new ArrayList<>();
        for (SettingLine.Value value : entry.values()) {
            for (ArgumentSweep.Combination swept : ArgumentSweep.of(value.text(), MOST_SETTINGS + 1)) {
                boolean isLiteral = key.isLiteral(swept.text());
                String text = isLiteral ? swept.text() : QuantityNormaliser.canonical(swept.text());
                values.add(new SettingLine.Value(value.where(), key == Key.RULES ? RuleSet.pinned(text) : text));
                swept.arguments().forEach((label, argument) -> arguments.add(key, text, label, argument.canonical()));
            }
        }
        return new SettingLine(entry.where(), entry.key(), values);
    }

    Experiment experiment() {
        String name = single("experiment", DEFAULT_NAME, text -> text, "a name");
        String question = single("question", "", text -> text, "a text");
        Integer repetitions =
                single("repetitions", "20", text -> NamedValues.count(text, 1), "a whole number from 1 on");
        Long seed = single("seed", "0", ExperimentReader::seed, "a whole number of 64 bits");
        Optional<StoppingRule> until = single(
                "until",
                "",
                text -> text.isEmpty() ? Optional.empty() : Optional.of(StoppingRule.of(text)),
                StoppingRule.ALLOWED);
        Statistic goal = single("goal", "mean", Statistic::of, Statistic.ALLOWED);
        Optional<Statistic> plotX = plotAxis("plot-x");
        Optional<Statistic> plotY = plotAxis("plot-y");
        String xWords = single("x-label", "", text -> text, "a text");
        String yWords = single("y-label", "", text -> text, "a text");
        Boolean allPlots = single("plots", "main", text -> isSecond(text, "main", "all"), "main or all");
        Boolean rows = single("rows", "runs", text -> isSecond(text, "runs", "instances"), "runs or instances");
        warmsUpWithin =
                WarmUpRule.WITHIN == single(WarmUpRule.KEY, WarmUpRule.BEFORE.word(), this::warmUpRule, "before");
        if (namesGoodRounds()) {
            String key = Key.GOOD_ROUNDS.word();
            entries.putIfAbsent(key, SettingLine.of("", key, List.of(Key.FIRST_CLAIM)));
        }
        Map<Key, List<String>> axes = axes();
        GridAxis x = single(
                "x",
                x(axes).word(),
                text -> varied(text, axes),
                "a key with several values, or the label of a swept argument, such as factor in backoff(5ms, factor {2, 3}, 1s)");
        List<Setting> settings =
                settings(axes, repetitions == null ? 1 : repetitions, until != null && until.isPresent());
        if (!problems.isEmpty()) {
            throw new BadExperimentException(inOrder());
        }
        Map<String, String> origins = origins(settings);
        Function<Map<String, String>, Experiment> withLegend = legend -> new Experiment(
                name,
                question,
                axes,
                arguments.axes(),
                repetitions,
                seed,
                until,
                x,
                goal,
                new PlotAxes(plotX, plotY, xWords, yWords, legend, allPlots),
                settings,
                origins,
                rows);
        return withLegend.apply(legend(withLegend.apply(Map.of())));
    }

    /** The labels of lines are known only once all else is read. */
    private Map<String, String> legend(Experiment unworded) {
        SettingLine entry = entries.get("legend");
        try {
            return entry == null
                    ? Map.of()
                    : LegendWords.of(
                            entry.values().stream().map(SettingLine.Value::text).toList(), unworded);
        } catch (IllegalArgumentException e) {
            problemWith(entry.where(), "legend", e.getMessage());
            throw new BadExperimentException(inOrder());
        }
    }

    private boolean namesGoodRounds() {
        List<String> measures = List.of(Measure.GOOD_ROUNDS.name(), Measure.NO_GOOD_ROUNDS.name());
        return Stream.of("goal", "plot-x", "plot-y")
                .flatMap(key -> Stream.ofNullable(entries.get(key)))
                .flatMap(entry -> entry.values().stream())
                .anyMatch(value -> measures.contains(value.text()));
    }

    private Optional<Statistic> plotAxis(String key) {
        return single(
                key,
                "",
                text -> text.isEmpty() ? Optional.empty() : Optional.of(Statistic.of(text)),
                Statistic.ALLOWED);
    }

    /** Hashes of the code and files; if one changes, the same settings give different runs. */
    private static Map<String, String> origins(List<Setting> settings) {
        Map<String, String> origins = new LinkedHashMap<>();
        settings.forEach(setting -> setting.algorithm()
                .ifPresent(algorithm ->
                        origins.computeIfAbsent(setting.texts().get(Key.PROTOCOL), text -> algorithm.identity())));
        for (Key key : Key.WITH_CONTENT) {
            for (Setting setting : settings) {
                setting.hashes(key)
                        .ifPresent(hash -> origins.put(setting.texts().get(key), hash));
            }
        }
        return origins;
    }

    private WarmUpRule warmUpRule(String text) {
        WarmUpRule rule = WarmUpRule.parse(text);
        if (rule == WarmUpRule.WITHIN && !isStored) {
            throw new IllegalArgumentException(WarmUpRule.REMOVED);
        }
        return rule;
    }

    private static long seed(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new UnknownFormException(text);
        }
    }

    private static boolean isSecond(String text, String first, String second) {
        if (!List.of(first, second).contains(text)) {
            throw new UnknownFormException(text);
        }
        return text.equals(second);
    }

    private interface Read<T> {
        T from(String text);
    }

    private <T> T single(String key, String byDefault, Read<T> read, String allowed) {
        SettingLine entry = entries.get(key);
        SettingLine.Value value = entry == null
                ? new SettingLine.Value("", byDefault)
                : entry.values().get(0);
        if (entry != null && entry.values().size() > 1) {
            problem(entry.where(), key + " has " + entry.values().size() + " values; it takes one, " + allowed);
            return null;
        }
        try {
            return read.from(value.text());
        } catch (IllegalArgumentException e) {
            problemWith(value.where(), key, UnknownFormException.explain(e, allowed));
            return null;
        }
    }

    private Map<Key, List<String>> axes() {
        Map<Key, List<String>> axes = new EnumMap<>(Key.class);
        for (Key key : Key.values()) {
            SettingLine entry = entries.get(key.word());
            if (entry == null && key.byDefault().isEmpty()) {
                problem("", key.word() + " is missing; expected " + key.allowed());
            } else if (key.byDefault().isEmpty()
                    && entry.values().stream().anyMatch(value -> value.text().isEmpty())) {
                problem(entry.where(), key.word() + " has an empty value; expected " + key.allowed());
            }
            List<String> texts = entry == null
                    ? List.of(key.byDefault())
                    : entry.values().stream().map(SettingLine.Value::text).toList();
            axes.put(key, texts);
            if (Set.copyOf(texts).size() < texts.size()) {
                problem(entry.where(), key.word() + " has a value twice: " + texts);
            }
        }
        axes.computeIfPresent(
                Key.SUSPECT_AFTER, (key, texts) -> Suspicion.canonical(texts, axes.getOrDefault(Key.RULES, List.of())));
        return axes;
    }

    /** Plots are drawn along the timeout if it varies, else along the key with the most values. */
    private static Key x(Map<Key, List<String>> axes) {
        Key longest = Key.TIMEOUT;
        for (Map.Entry<Key, List<String>> axis : axes.entrySet()) {
            if (axes.get(longest).size() == 1 && axis.getValue().size() > 1
                    || longest != Key.TIMEOUT
                            && axis.getValue().size() > axes.get(longest).size()) {
                longest = axis.getKey();
            }
        }
        return longest;
    }

    private GridAxis varied(String text, Map<Key, List<String>> axes) {
        return Key.of(text)
                .filter(key -> axes.get(key).size() > 1 || key == x(axes))
                .map(key -> arguments.simplest(key, axes.get(key)))
                .orElseGet(() -> arguments.named(text, axes));
    }

    private List<Setting> settings(Map<Key, List<String>> axes, int repetitions, boolean stopsEarly) {
        List<Setting> settings = new ArrayList<>();
        long count =
                axes.values().stream().mapToLong(List::size).reduce(1, (a, b) -> Math.min(MOST_SETTINGS + 1, a * b));
        if (count > MOST_SETTINGS) {
            problem("", "the grid has more than " + MOST_SETTINGS + " settings; give some keys fewer values");
            return settings;
        }
        try {
            HeapEstimate.RUNS.require(stopsEarly ? count : (double) count * repetitions);
        } catch (IllegalArgumentException e) {
            SettingLine entry = entries.get("repetitions");
            problem(
                    entry == null ? "" : entry.where(),
                    "repetitions is " + repetitions + " for " + count + (count == 1 ? " setting: " : " settings: ")
                            + e.getMessage());
            return settings;
        }
        if (axes.get(Key.PROTOCOL).contains("")) {
            return settings;
        }
        for (Map<Key, String> texts : Experiment.grid(axes)) {
            Parameters.Reading reading = new Parameters.Reading(texts, warmsUpWithin, protocols, models);
            Parameters parameters = reading.parameters();
            if (isStored && reading.workload != null) {
                settings.add(new Setting(settings.size(), texts, reading, Optional.empty(), models));
                continue;
            }
            reading.problems.forEach((key, message) -> problemWith(
                    where(key, texts.get(key)), key.word(), slip(key, texts).orElse(message)));
            if (problems.values().stream().mapToInt(Set::size).sum() > MAX_PROBLEMS) {
                break;
            } else if (parameters != null) {
                settings.add(new Setting(settings.size(), texts, reading, Optional.of(parameters), models));
            }
        }
        return settings;
    }

    /** What is wrong with a value that cannot be read, if that is a slip of punctuation. */
    private Optional<String> slip(Key key, Map<Key, String> texts) {
        String text = texts.get(key);
        if (text.replace("(", "").length() < text.replace(")", "").length()) {
            return Optional.of("'" + text + "' lacks a closing parenthesis");
        }
        List<String> parts = List.of(COMMA_BETWEEN_VALUES.split(text, -1));
        // options and --set take no brackets
        boolean isList = parts.size() > 1
                && !where(key, text).startsWith("--")
                && parts.stream().allMatch(part -> isValid(key, part, texts));
        return isList ? Optional.of("several values need brackets, as in [" + text + "]") : Optional.empty();
    }

    private boolean isValid(Key key, String value, Map<Key, String> others) {
        Map<Key, String> texts = new EnumMap<>(others);
        texts.put(key, value);
        Parameters.Reading reading = new Parameters.Reading(texts, warmsUpWithin, protocols, models);
        // another key may have an error of its own
        return !value.isEmpty() && (reading.parameters() != null || !reading.problems.containsKey(key));
    }

    private String where(Key key, String text) {
        SettingLine entry = entries.get(key.word());
        return entry == null
                ? ""
                : entry.values().stream()
                        .filter(value -> value.text().equals(text))
                        .findFirst()
                        .map(SettingLine.Value::where)
                        .orElse(entry.where());
    }

    /** An option that is named like its key does not need the key again. */
    private void problemWith(String where, String key, String what) {
        problem(where, where.equals("--" + key) ? what : key + ": " + what);
    }

    private void problem(String where, String what) {
        problems.computeIfAbsent(where, key -> new LinkedHashSet<>()).add(where.isEmpty() ? what : where + ": " + what);
    }

    private List<String> inOrder() {
        return problems.entrySet().stream()
                .limit(MAX_PROBLEMS)
                .sorted(Comparator.comparingInt(entry -> places.indexOf(entry.getKey())))
                .flatMap(entry -> entry.getValue().stream())
                .toList();
    }

    private static String unknownKey(String key) {
        // the commands and the tables call them runs
        String question = Nearest.question(key.equals("runs") ? "repetitions" : key, known());
        return "unknown key '" + key + "'"
                + (question.isEmpty() ? "; the keys are " + String.join(", ", known()) : question);
    }

    private static List<String> known() {
        return Stream.concat(OTHERS.stream(), Key.words().stream()).toList();
    }
}
