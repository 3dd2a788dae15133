package dev.earshot.experiments.report;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.RunDesign;
import dev.earshot.experiments.StallCauses;
import dev.earshot.experiments.Suspicion;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Origin;
import dev.earshot.experiments.run.ResultLineReader;
import dev.earshot.experiments.run.Rows;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.run.RunCsvHeader;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.Difference;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.PooledLatencies;
import dev.earshot.experiments.statistics.Proportion;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.experiments.statistics.StatisticEstimate;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Two sets of results, setting by setting.
 *
 * @param settings those that both have
 * @param allFirst the runs of each setting of the first one, also if the second lacks it
 * @param allSecond those of the second one
 * @param statistic what must be as good; beside any other than the mean, no further latency and no throughput is judged
 */
public record Comparison(
        List<Compared> settings, List<ComparedRuns> allFirst, List<ComparedRuns> allSecond, Statistic statistic) {
    private static final double RISK = 0.05;
    /** Among so many criteria the risk of those beside the mean is divided. The last two are judged only as the goal. */
    private static final int CRITERIA = Criterion.values().length - 2;

    private static final Set<Criterion> OF_SINGLE_RUNS =
            Set.of(Criterion.MEDIAN, Criterion.TAIL, Criterion.TAIL_WITHIN);

    /**
     * One setting in both.
     *
     * @param setting the values of its keys
     * @param difference of the latencies
     */
    public record Compared(Map<Key, String> setting, ComparedRuns first, ComparedRuns second, Difference difference) {
        /** Copies the map. */
        public Compared {
            setting = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(setting));
        }

        /** Whether runs of both had the same random numbers, and are compared in pairs. */
        public boolean isPaired() {
            return first.shared.stream().anyMatch(second.shared::contains);
        }

        /** Whether the runs of a side have a {@link Shortfall}. Only false claims are compared then. */
        public boolean hasShortfall() {
            return first.shortfall().isPresent() || second.shortfall().isPresent();
        }

        /** Whether just one side finished enough runs to be ranked. The speed of the other then says nothing. */
        public boolean isOneSided() {
            return first.finished().suffice() != second.finished().suffice();
        }

        /** Whether only the second can be ranked, and the first hangs significantly more often. */
        public boolean endsHanging() {
            return !hasShortfall()
                    && isOneSided()
                    && first.finished().hangMoreThan(second.finished()) <= CostRatio.RISK;
        }

        /** Whether both have the latencies of all instances. */
        public boolean isPooled() {
            return first.pool().isPresent() && second.pool().isPresent();
        }
    }

    /**
     * One question about one setting.
     *
     * @param p the p-value of the difference
     * @param grew whether there is such a difference, and it is large enough to matter
     */
    private record Question(Compared setting, Criterion criterion, double p, boolean grew) {}

    /** Copies the list. */
    public Comparison {
        settings = List.copyOf(settings);
    }

    /**
     * What is in the {@code runs.csv} of two folders.
     *
     * @param ignored keys that may differ, runs with any values of them being taken together
     * @throws IllegalArgumentException if one cannot be read, saying why
     */
    public static Comparison of(Path first, Path second, Set<Key> ignored) {
        Map<List<String>, ComparedRuns> a = samples(first, ignored);
        Map<List<String>, ComparedRuns> b = samples(second, ignored);
        List<Compared> settings = new ArrayList<>();
        a.forEach((texts, sample) -> {
            ComparedRuns other = b.get(texts);
            if (other != null) {
                Map<Key, String> setting = new LinkedHashMap<>();
                for (Key key : Key.values()) {
                    setting.put(key, texts.get(key.ordinal()));
                }
                settings.add(
                        new Compared(setting, sample, other, Difference.between(sample.latencies, other.latencies)));
            }
        });
        return new Comparison(settings, List.copyOf(a.values()), List.copyOf(b.values()), LatencyStatistic.MEAN);
    }

    /** The same results, judged by this statistic. */
    public Comparison withGoal(Statistic other) {
        return new Comparison(settings, allFirst, allSecond, other);
    }

    /** The criterion that compares the {@link #statistic}. */
    public Criterion goal() {
        return Criterion.of(statistic);
    }

    /** How many settings only the first one has. */
    public int onlyFirst() {
        return allFirst.size() - settings.size();
    }

    /** How many settings only the second one has. */
    public int onlySecond() {
        return allSecond.size() - settings.size();
    }

    /** The keys of which two folders have no value in common. */
    public static List<Key> differing(Path first, Path second) {
        Set<List<String>> a = samples(first, Set.of()).keySet();
        Set<List<String>> b = samples(second, Set.of()).keySet();
        return Stream.of(Key.values())
                .filter(key -> !a.isEmpty() && !b.isEmpty() && Collections.disjoint(values(a, key), values(b, key)))
                .toList();
    }

    private static Set<String> values(Set<List<String>> settings, Key key) {
        return settings.stream().map(texts -> texts.get(key.ordinal())).collect(Collectors.toSet());
    }

    /**
     * The settings in which the second is worse, and by which criteria. Latency is worse if it grew by
     * significantly more than this fraction. The decided fraction is worse if it shrank significantly, and the refuted runs if
     * their number grew significantly. The p-values are corrected for multiple tests (S. Holm, "A simple sequentially
     * rejective multiple test procedure", 1979). Two changes need no test: nothing is decided any more, or a claim is
     * refuted where none was.
     */
    public Map<Compared, Set<Criterion>> regressions(double threshold) {
        Map<Compared, Set<Criterion>> worse = new LinkedHashMap<>();
        settings.forEach(one -> worse.put(one, EnumSet.noneOf(Criterion.class)));
        List<Question> byP = questions(threshold);
        byP.removeIf(question -> OF_SINGLE_RUNS.contains(question.criterion())
                && (goal() != Criterion.MEAN
                        || question.setting().first().onlyPooled
                        || question.setting().second().onlyPooled));
        settings.forEach(one -> ratios(one).forEach((criterion, ratio) -> {
            if (criterion != Criterion.MEDIAN && ratio.verdict(threshold) == Verdict.WORSE) {
                worse.get(one).add(criterion);
            }
        }));
        byP.sort(Comparator.comparingDouble(Question::p));
        for (int i = 0; i < byP.size() && byP.get(i).p() <= RISK / (byP.size() - i); i++) {
            Question question = byP.get(i);
            if (question.grew()) {
                worse.get(question.setting()).add(question.criterion());
            }
        }
        for (Compared one : settings) {
            if (one.isOneSided() && one.second().finished().suffice()) {
                worse.get(one).retainAll(Set.of(Criterion.REFUTED));
            }
            if (one.second().decided() == 0 && one.first().decided() > 0) {
                worse.get(one).add(Criterion.DECIDED);
            }
            if (one.hasShortfall()) {
                worse.get(one).retainAll(Set.of(Criterion.REFUTED));
            }
            if (one.second().refuted() > 0 && one.first().refuted() == 0) {
                worse.get(one).add(Criterion.REFUTED);
            }
        }
        worse.values().removeIf(Set::isEmpty);
        return worse;
    }

    /**
     * The settings that are neither worse nor as good, each with the ratio that needs more runs. As in a {@link Ranking},
     * only the ratio of the goal can ask for them.
     */
    public Map<Compared, CostRatio> undecided(double threshold) {
        Set<Compared> worse = regressions(threshold).keySet();
        Map<Compared, CostRatio> open = new LinkedHashMap<>();
        for (Compared one : settings) {
            if (worse.contains(one) || one.endsHanging()) {
                continue;
            }
            ratios(one).forEach((criterion, ratio) -> {
                boolean matters = criterion == goal() || !one.isPooled();
                boolean hangs =
                        !one.second().finished().suffice() && !one.second().repeats(one.first());
                if (one.hasShortfall() || hangs || (matters && ratio.verdict(threshold) != Verdict.AS_GOOD)) {
                    open.putIfAbsent(one, ratio);
                }
            });
        }
        return open;
    }

    /**
     * The costs of the second divided by those of the first. The means share one risk, and all other figures another.
     * Without histograms, the mean of the runs' medians stands in for the mean.
     */
    public Map<Criterion, CostRatio> ratios(Compared one) {
        double risk = CostRatio.RISK / settings.size();
        Map<Criterion, CostRatio> ratios = goal() == Criterion.MEAN ? ofAllFigures(one, risk) : ofGoal(one, risk);
        // the same runs have other measures if the code that records them was edited
        boolean isSame = one.second().repeats(one.first()) && (goal() != Criterion.MEASURE || haveEqualGoals(one));
        // a single run has no interval
        if (isSame && one.first().runs() > 1) {
            ratios.replaceAll((criterion, ratio) -> CostRatio.SAME);
        }
        return ratios;
    }

    private boolean haveEqualGoals(Compared one) {
        return one.first()
                .estimate(statistic)
                .map(StatisticEstimate::value)
                .equals(one.second().estimate(statistic).map(StatisticEstimate::value));
    }

    private Map<Criterion, CostRatio> ofGoal(Compared one, double risk) {
        StatisticEstimate first = one.first().estimate(statistic).orElseThrow();
        StatisticEstimate second = one.second().estimate(statistic).orElseThrow();
        return new EnumMap<>(Map.of(goal(), second.over(first, risk)));
    }

    private static Map<Criterion, CostRatio> ofAllFigures(Compared one, double risk) {
        Map<Criterion, CostRatio> ratios = new EnumMap<>(Criterion.class);
        double lesser = risk / CRITERIA;
        if (!Double.isNaN(one.first().throughput() + one.second().throughput())) {
            ratios.put(
                    Criterion.THROUGHPUT,
                    one.first()
                            .throughput
                            .over(one.second().throughput, lesser)
                            .allowing(
                                    one.first()
                                            .pool()
                                            .map(pool -> pool.unseen(risk))
                                            .filter(Double::isFinite)
                                            .orElse(0.0),
                                    0));
        }
        if (one.isPooled()) {
            PooledLatencies first = one.first().pool().orElseThrow();
            PooledLatencies second = one.second().pool().orElseThrow();
            for (Criterion criterion : Criterion.values()) {
                criterion
                        .statistic()
                        .filter(it -> !it.isGap() && !first.hasTooFew(it) && !second.hasTooFew(it))
                        .ifPresent(it -> ratios.put(criterion, second.over(first, it, it.isMean() ? risk : lesser)));
            }
        } else {
            ratios.put(Criterion.MEDIAN, one.second().medians.over(one.first().medians, risk));
        }
        return ratios;
    }

    /** Whether the second decided anything anywhere. */
    public boolean isAnyDecided() {
        return settings.stream().anyMatch(one -> one.second().decided() > 0);
    }

    /**
     * The tests for all settings, except those that could never be significant (R. E. Tarone, "A modified Bonferroni
     * method", 1990).
     */
    private List<Question> questions(double threshold) {
        List<Question> questions = new ArrayList<>();
        for (Compared one : settings) {
            ComparedRuns first = one.first();
            ComparedRuns second = one.second();
            double[] tolerated = scaled(first.latencies, 1 + threshold);
            questions.add(latency(
                    one,
                    Criterion.MEDIAN,
                    Difference.between(tolerated, second.latencies),
                    first.median(),
                    second.median(),
                    threshold));
            if (!Double.isNaN(first.tail()) && !Double.isNaN(second.tail())) {
                questions.add(new Question(
                        one,
                        Criterion.TAIL,
                        Difference.longerTail(tolerated, second.latencies, 0.9),
                        second.tail() > first.tail() * (1 + threshold)));
            }
            if (first.withinRuns.length > 0 && second.withinRuns.length > 0) {
                Difference within = Difference.between(scaled(first.withinRuns, 1 + threshold), second.withinRuns);
                questions.add(latency(
                        one, Criterion.TAIL_WITHIN, within, first.tailWithin(), second.tailWithin(), threshold));
            }
            if (first.decided() < 1 || second.decided() < 1) {
                Difference decided = Difference.between(first.decided, second.decided);
                questions.add(new Question(one, Criterion.DECIDED, decided.p(), decided.delta() < 0));
            }
            if (first.refuted() > 0 || second.refuted() > 0) {
                double p = Proportion.grew(first.refuted(), first.runs(), second.refuted(), second.runs());
                questions.add(new Question(one, Criterion.REFUTED, p, true));
            }
        }
        return questions;
    }

    private static double[] scaled(double[] values, double factor) {
        return Arrays.stream(values).map(value -> value * factor).toArray();
    }

    private static Question latency(
            Compared one, Criterion criterion, Difference difference, double first, double second, double threshold) {
        return new Question(one, criterion, difference.p(), difference.delta() > 0 && second > first * (1 + threshold));
    }

    /** The keys whose values are not the same in all settings. */
    public List<Key> varied() {
        List<Key> keys = new ArrayList<>();
        for (Key key : Key.values()) {
            if (settings.stream().map(one -> one.setting().get(key)).distinct().count() > 1) {
                keys.add(key);
            }
        }
        return keys;
    }

    private static Map<List<String>, ComparedRuns> samples(Path folder, Set<Key> ignored) {
        Path file = folder.resolve(Rows.FILE);
        Map<List<String>, ComparedRuns.Builder> found = new LinkedHashMap<>();
        // a study with journals has a column for this key, even if it does not name it
        boolean namesNoSuspicion = Origin.has(folder, Key.SUSPECT_AFTER, Key.SUSPECT_AFTER.ifUnnamed());
        AtomicReference<RunCsvHeader> columns = new AtomicReference<>();
        try {
            ResultLineReader.read(file, (row, line) -> {
                if (line == 1) {
                    columns.set(columns(file, row));
                    return;
                }
                Run run = columns.get().run(row).orElseThrow(() -> broken(file, line));
                List<String> stored = columns.get().texts(row);
                List<String> texts = namesNoSuspicion ? Suspicion.canonicalSetting(stored) : stored;
                boolean counted = texts.get(Key.DURATION.ordinal()).equals(Key.DURATION.byDefault());
                double part = run.measured().get(Metric.DECIDED)
                        / (counted
                                ? run.measured().planned(instances(texts))
                                : run.measured().get(Metric.PROPOSED));
                if (!(part >= 0 && part <= 1)) {
                    throw broken(file, line);
                }
                List<String> setting = new ArrayList<>(texts);
                ignored.forEach(key -> setting.set(key.ordinal(), "any"));
                ComparedRuns.Builder runs = found.computeIfAbsent(setting, key -> new ComparedRuns.Builder());
                try {
                    runs.add(run, texts, part);
                    addInstances(runs, run, texts);
                } catch (IllegalArgumentException e) {
                    throw broken(file, line);
                }
            });
            if (columns.get() == null) {
                throw new IllegalArgumentException(file + " is empty; run the study again");
            }
        } catch (IOException e) {
            String why = e instanceof FileSystemException failed && failed.getReason() != null
                    ? ": " + failed.getReason()
                    : "";
            throw new IllegalArgumentException(
                    file + " cannot be read" + why + "; give two folders that earshot experiment --out has filled", e);
        }
        Map<List<String>, ComparedRuns> samples = new LinkedHashMap<>();
        found.forEach((texts, runs) -> samples.put(texts, runs.build()));
        return samples;
    }

    private static void addInstances(ComparedRuns.Builder runs, Run run, List<String> texts) {
        Function<Key, String> values = ComparedRuns.values(texts);
        StallCauses stalls = StallCauses.of(values, run.measured().traits(values));
        runs.stalls.add(List.of(stalls.causes(), stalls.timeout(), stalls.limit()));
        runs.instances.add(run, (long) instances(texts), stalls);
        boolean repeated =
                texts.get(Key.RANDOM_NUMBERS.ordinal()).equals(RunDesign.SHARED) && !runs.shared.add(run.seed());
        runs.onlyPooled |= repeated || !texts.get(Key.WARM_UP.ordinal()).equals(Key.WARM_UP.byDefault());
    }

    private static RunCsvHeader columns(Path file, String header) {
        try {
            return new RunCsvHeader(header);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + " " + e.getMessage() + "; run the study again", e);
        }
    }

    private static IllegalArgumentException broken(Path file, int line) {
        return new IllegalArgumentException(file + ":" + line + " is no run; run the study again");
    }

    /** How many instances each run was to have; not a number if the text is none. */
    private static double instances(List<String> texts) {
        String text = texts.get(Key.INSTANCES.ordinal());
        return text.matches("[1-9][0-9]{0,9}") ? Double.parseDouble(text) : Double.NaN;
    }
}
