package dev.earshot.cli.run;

import dev.earshot.cli.console.Words;
import dev.earshot.cli.options.ProtocolOptions;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.shard.ShardOption;
import dev.earshot.cli.shard.ShardSet;
import dev.earshot.cli.shard.ShardedSeries;
import dev.earshot.cli.shard.StoredAlgorithm;
import dev.earshot.cli.shard.StudyIdentity;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.Suspicion;
import dev.earshot.experiments.latency.DelayTrait;
import dev.earshot.specs.sampling.Sample;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The answer of {@code simulate} or {@code sample} from what its shards store alone. The claims are those that the
 * shards name. Of a failing run they store only the number, so the answer gives the command that shows the run.
 *
 * @param spec the command, with the options of the shards
 */
@NullMarked
record StoredSeriesAnswer(
        CommandSpec spec, ProtocolOptions protocol, int n, long seed, ShardSet shards, StoredAlgorithm algorithm) {
    private boolean isNamed(Key key) {
        List<String> values = List.of(option(key));
        return key.isNamed(key == Key.SUSPECT_AFTER ? Suspicion.canonical(values, List.of(option(Key.RULES))) : values);
    }

    /** Of simulated runs, which end before the failing one if there is one. */
    Answer of(SimulatedTotals all, Optional<ShardedSeries.Failure> failure) {
        Map<String, Object> data = data();
        Map<String, Object> setting = new LinkedHashMap<>();
        for (Key key : Key.values()) {
            if (SettingOptions.isOption(key) && isNamed(key)) {
                setting.put(key.word(), option(key));
            }
        }
        data.put("setting", setting);
        all.putInto(data);
        data.put("looked", Words.data(all.looked()));
        int runs = all.runs() + (failure.isPresent() ? 1 : 0);
        int undecided = all.runs() - all.decided();
        String strength = Words.count(runs, "run") + " in virtual time   " + protocol.name() + "   n=" + n + ", "
                + (runs == 1 ? "seed " + seed : "seeds " + seed + " to " + (seed + runs - 1));
        if (failure.isPresent()) {
            long failing = seed + failure.get().run();
            return refuted(
                    "the run with seed " + failing,
                    strength,
                    command(List.of("--seed", "--runs"), List.of("--seed=" + failing)),
                    data,
                    all.summary(runs, undecided, 1));
        }
        List<String> lines = new ArrayList<>(all.lines());
        lines.add(Words.held(all.looked(), "run"));
        Function<Key, String> values =
                key -> key == Key.N ? String.valueOf(n) : SettingOptions.isOption(key) ? option(key) : key.byDefault();
        Optional<String> unreached = all.unreached(values, List.of()).or(() -> uncheckedTrace(values));
        unreached.ifPresent(line -> {
            lines.add("undecided: " + line);
            data.put("unanswered", List.of(line));
        });
        String text = indented(lines)
                + all.assumptionNote()
                + (undecided > 0 ? all.undecidedLine(option(Key.LIMIT), seed) : "");
        boolean isOpen =
                undecided > 0 || unreached.isPresent() || all.looked().held().containsValue(0L);
        return unrefuted(strength, text, isOpen, data, all.summary(runs, undecided, 0));
    }

    private static Optional<String> uncheckedTrace(Function<Key, String> values) {
        return SettingTraits.ofValues(values).has(DelayTrait.WHOLE_TRACE)
                ? Optional.of(
                        "the shards do not say whether their runs met the whole trace; merge them with the release and the files that made them")
                : Optional.empty();
    }

    /** Of lock-step runs, which end before the failing one if there is one. */
    Answer of(Sample sample, Optional<ShardedSeries.Failure> failure) {
        int runs = sample.runs() + (failure.isPresent() ? 1 : 0);
        SampledClaims claims = failure.isPresent() ? SampledClaims.NONE : SampledClaims.namedBy(sample);
        Map<String, Object> data = data();
        data.put("rounds", sample.rounds());
        data.put("runs", runs);
        data.put("claims", claims.data());
        String strength = Words.count(sample.rounds(), "round") + " in " + Words.count(runs, "run") + "   "
                + protocol.name() + "   n=" + n + ", seed " + seed;
        Map<String, Object> summary = claims.summary(failure.isPresent() ? 1 : 0, sample.rounds(), runs);
        return failure.isPresent()
                ? refuted("run " + failure.get().run(), strength, command(List.of(), List.of()), data, summary)
                : unrefuted(strength, claims.text(), !claims.areAllTested(), data, summary);
    }

    private String option(Key key) {
        return spec.findOption("--" + key.word()).getValue();
    }

    private Map<String, Object> data() {
        Map<String, Object> data = algorithm.protocol().map(Protocols::named).orElseGet(LinkedHashMap::new);
        shards.study().contents().entrySet().stream().limit(1).forEach(stored -> {
            data.put("protocol", stored.getKey());
            data.put(AnswerFormat.CLASSES, stored.getValue());
        });
        data.put("n", n);
        data.put("seed", seed);
        return data;
    }

    private Answer refuted(
            String run, String strength, String command, Map<String, Object> data, Map<String, Object> summary) {
        String what = "a claim was false, or code threw, in " + run + " of Earshot "
                + shards.study().earshot();
        Map<String, Object> refutation = new LinkedHashMap<>();
        refutation.put("falsePart", what);
        refutation.put("command", command);
        data.put("refutation", refutation);
        return new Answer(
                Exit.REFUTED,
                "REFUTED  " + protocol.name() + "   " + what + "\n  found after " + strength
                        + "\n  the shards keep only the number of that run, so the other figures leave it out; that release shows it with:\n  "
                        + command
                        + "\n",
                data,
                summary);
    }

    private Answer unrefuted(
            String strength, String text, boolean isOpen, Map<String, Object> data, Map<String, Object> summary) {
        List<String> lacking = new ArrayList<>();
        algorithm.lacking(protocol.name()).ifPresent(lacking::add);
        if (ShardOption.isGiven(spec, "--record")) {
            lacking.add("nothing is recorded, since the shards keep only the figures of the first run");
        }
        data.put("refutation", null);
        if (!lacking.isEmpty()) {
            data.put("lacking", lacking);
        }
        return new Answer(
                isOpen || !lacking.isEmpty() ? Exit.UNDECIDED : Exit.HOLDS,
                "SAMPLED " + strength + "\n" + text
                        + indented(lacking.stream().map("undecided: "::concat).toList()),
                data,
                summary);
    }

    private static String indented(List<String> lines) {
        return lines.stream().map(line -> "  " + line + "\n").collect(Collectors.joining());
    }

    /** The command of the shards without some of its options, and with others. */
    private String command(List<String> without, List<String> with) {
        List<String> words = new ArrayList<>(List.of(spec.name(), protocol.name()));
        words.addAll(StudyIdentity.givenOptions(spec, without));
        words.addAll(with);
        return protocol.classPath.command(words);
    }
}
