package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.ProgressBar;
import dev.earshot.cli.options.ClassPathOption;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.cli.options.Question;
import dev.earshot.cli.options.SettingOptions;
import dev.earshot.cli.report.Answer;
import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.RunDesign;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.SweptArgument;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.tune.Tuner;
import dev.earshot.experiments.tune.TuningRange;
import dev.earshot.runtime.core.RefusedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Searches for the best value of one number in an experiment. */
@NullMarked
@picocli.CommandLine.Command(
        name = "tune",
        description = {
            "Search a range of timeouts, or of another number, for the lowest latency, until the winner is shown to be as good as every other value.",
            "Exit code 1 if a run violates a claim, and 2 if no winner is confirmed."
        })
final class TuneCommand extends Question {
    private static final int RUNS_PER_REPETITION = 20;

    /** Enough to tell 5 % where latencies vary as much as their mean. Most searches stop far sooner. */
    private static final int INSTANCES = 100_000;

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The study, in YAML.")
    @Nullable
    Path file;

    @Option(names = "--set", paramLabel = "KEY=VALUES", description = "Sets a key, as if it were in the file.")
    List<String> settings = List.of();

    @Option(
            names = "--over",
            paramLabel = "KEY=RANGE",
            description = "What to search: timeout=10ms..1s, or 'timeout=backoff(5ms, factor 1.1..4, cap 1s)'"
                    + " (default: from the least to the largest value on the file's x-axis).")
    @Nullable
    String over;

    @Option(
            names = "--goal",
            paramLabel = "STATISTIC",
            defaultValue = "mean",
            description =
                    "What to minimise: mean, a quantile such as p99, gap for the longest gap between decisions, or measure:NAME."
                            + " The file's goal replaces the default (default: mean).")
    String goal = "mean";

    @Option(
            names = "--within",
            paramLabel = "PERCENT",
            defaultValue = "5%",
            converter = CompareCommand.Percent.class,
            description = "How much slower than the best is still as good (default: 5%).")
    double within;

    @Option(
            names = "--runs",
            paramLabel = "COUNT",
            converter = OptionValues.Positive.class,
            description =
                    "The most runs of a search, from 200 on (default: 20 times the file's repetitions, or more to reach 100000 simulated instances).")
    @Nullable
    Integer runs;

    @Option(
            names = "--threads",
            paramLabel = "COUNT",
            converter = OptionValues.Positive.class,
            description =
                    "How many simulated runs at a time (default: one for each core). Results do not depend on it.")
    @Nullable
    Integer threads;

    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    /** The key that is searched. */
    record Searched(Key key, TuningRange range) {}

    @Override
    protected Answer answer(Console console) throws InterruptedException {
        Statistic chosen = statistic(goal);
        StudyText text = StudyText.read(console, file, settings);
        Experiment whole = ExperimentLoader.read(console, classPath, text);
        SettingOptions.noteFilesRead(console, whole);
        Statistic statistic = spec.commandLine().getParseResult().hasMatchedOption("--goal") ? chosen : whole.goal();
        Searched searched = over == null ? ofFile(whole) : ofOption(over);
        int budget = budget(whole);
        Map<Key, List<String>> others = new LinkedHashMap<>(whole.axes());
        others.entrySet()
                .removeIf(axis ->
                        axis.getKey() == searched.key() || axis.getValue().size() == 1);
        List<Map<Key, String>> grid = Experiment.grid(others);
        TuneAnswer answer = new TuneAnswer(searched.key(), searched.range(), statistic, within);
        AtomicLong done = new AtomicLong();
        try (ProgressBar bar = new ProgressBar(console, "runs", 1)) {
            for (Map<Key, String> fixed : grid) {
                Tuner.Study study = study(console, text, fixed, searched.key());
                // a wrong range is reported for its ends, and not for each of its points
                study.of(
                        Stream.of(searched.range().low(), searched.range().high())
                                .map(searched.range()::text)
                                .toList(),
                        1,
                        0);
                Tuner.Result result = new Tuner(
                                study,
                                searched.range(),
                                statistic,
                                within,
                                threads == null ? Runtime.getRuntime().availableProcessors() : threads,
                                () -> {
                                    bar.at(done.incrementAndGet(), (long) budget * grid.size(), "runs at most");
                                    bar.still();
                                })
                        .search(budget, whole.seed());
                answer.add(fixed, result, ExperimentCommand.kept(classPath, console, result.summary()));
                if (result.summary().broken().isPresent()) {
                    break;
                }
            }
        } catch (RefusedException e) {
            throw new InputException(e.getMessage(), e);
        }
        return answer.answer();
    }

    private Tuner.Study study(Console console, StudyText text, Map<Key, String> fixed, Key key) {
        return (values, repetitions, seed) -> {
            List<SettingLine> lines = new ArrayList<>(text.entries());
            lines.removeIf(line -> List.of("until", "x", "rows").contains(line.key()));
            fixed.forEach((other, value) -> lines.add(SettingLine.of("", other.word(), List.of(value))));
            lines.add(SettingLine.of("", Key.RANDOM_NUMBERS.word(), List.of(RunDesign.SHARED)));
            lines.add(SettingLine.of("--over", key.word(), values));
            lines.add(SettingLine.of("--runs", "repetitions", List.of("" + repetitions)));
            lines.add(SettingLine.of("", "seed", List.of("" + seed)));
            return ExperimentLoader.read(console, classPath, text.with(lines));
        };
    }

    private int budget(Experiment experiment) {
        if (runs == null) {
            int affordable = experiment.settings().stream()
                    .map(Setting::parameters)
                    .mapToInt(it -> it.real() ? 0 : INSTANCES / it.instances())
                    .min()
                    .orElse(0);
            return (int) Math.max(
                    Math.max(Tuner.FEWEST_RUNS, affordable),
                    Math.min(Integer.MAX_VALUE, (long) RUNS_PER_REPETITION * experiment.repetitions()));
        }
        if (runs < Tuner.FEWEST_RUNS) {
            throw new InputException("--runs " + runs + " is too few for a search; give at least " + Tuner.FEWEST_RUNS);
        }
        return runs;
    }

    static Statistic statistic(String goal) {
        try {
            return Statistic.of(goal);
        } catch (IllegalArgumentException e) {
            throw new InputException("--goal " + e.getMessage(), e);
        }
    }

    private static Searched ofFile(Experiment experiment) {
        GridAxis x = experiment.x();
        if (x.rest().values().size() > 1) {
            throw new InputException(x.key().word() + " varies in more than " + x.name()
                    + ", and a search has one range; name it, as in --over 'timeout=backoff(5ms, factor 1.1..4, 1s)'");
        }
        SweptArgument place = x.argument().orElse(new SweptArgument("", "", ""));
        return new Searched(
                x.key(),
                TuningRange.spanning(place.before(), x.values(), place.after())
                        .orElseThrow(() -> new InputException(x.name() + " is " + x.values()
                                + ", which spans no range; name one, as in --over timeout=10ms..1s")));
    }

    private static Searched ofOption(String text) {
        String[] parts = text.split("=", 2);
        if (parts.length < 2) {
            throw new InputException("--over " + text + " is not KEY=RANGE, as in --over timeout=10ms..1s");
        }
        try {
            return new Searched(
                    new CompareCommand.AnyKey().convert(parts[0].strip()), TuningRange.of(parts[1].strip()));
        } catch (IllegalArgumentException | picocli.CommandLine.TypeConversionException e) {
            throw new InputException("--over " + text + ": " + e.getMessage(), e);
        }
    }
}
