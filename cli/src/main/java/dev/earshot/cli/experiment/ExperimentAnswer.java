package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Words;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.report.ObservedRunVerdicts;
import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.report.LatencyText;
import dev.earshot.experiments.report.NumberText;
import dev.earshot.experiments.report.Ranking;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.SettingSummary;
import dev.earshot.experiments.report.Summary;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.experiments.run.InstanceCsv;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.run.Run;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.verdict.account.OverallOutcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer that reports an experiment's results.
 *
 * @param undecided the fraction of the instances of a setting that may be undecided
 * @param folder where the report is written, if it is
 * @param names whether the study names a key
 */
record ExperimentAnswer(
        Summary summary,
        double undecided,
        Optional<Path> folder,
        Map<String, String> environment,
        Predicate<Key> names) {
    /** What stands in the environment before the name of code or of a file whose hash it has. */
    static final String CONTENT_OF = "content of ";

    /** More lines are not read; they are in the files. */
    private static final int MOST_LINES = 60;

    private static final int MOST_RANKINGS = 8;

    private static final List<String> LATENCY_COLUMNS =
            List.of("latency mean [95 %], ms", "p50", "p90", "p99", "p99.9", "max");

    static final LatencyText LATENCY = new LatencyText(NumberText::number);

    /**
     * The answer.
     *
     * @param refutation the run in which a claim was false, if there is one to show
     */
    Answer answer(Optional<String> refutation) {
        boolean broken = summary.sum(Metric.BROKEN) > 0;
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("runs", summary.runs());
        figures.put("settings", summary.settings().size());
        figures.put("instances", summary.instances());
        figures.put("decided", summary.sum(Metric.DECIDED));
        figures.put("undecided", summary.undecided());
        figures.put("refuted", summary.sum(Metric.BROKEN));
        figures.putAll(RuntimeHelp.resultKeys(summary.origins()));
        Map<String, Object> data = new LinkedHashMap<>(summary.data());
        data.put("names_rules", names.test(Key.RULES));
        data.put("names_warm_up", names.test(Key.WARM_UP));
        data.put("environment", environment);
        String text = summary.broken()
                        .map(run -> refutation.orElseGet(() -> unkept(run)))
                        .orElse("")
                + text();
        List<ObservedRunVerdicts> accounts = broken ? List.of() : accounts();
        String unchecked = Stream.concat(
                        accounts.stream().map(ObservedRunVerdicts::gaps),
                        accounts.stream().map(ObservedRunVerdicts::scope))
                .distinct()
                .collect(Collectors.joining());
        OverallOutcome outcome =
                accounts.stream().map(ObservedRunVerdicts::outcome).reduce(ofInstances(), OverallOutcome::and);
        return new Answer(Exit.ofCode(outcome.exitCode()), text + unchecked, data, figures);
    }

    /** What is said of a run with a false claim that cannot be shown. */
    private String unkept(Run run) {
        return "REFUTED  a claim was false in "
                + (summary.experiment().settings().get(run.setting()).workload().real()
                        ? "a run on Akka of an earlier attempt"
                        : "run " + run.repetition() + " of setting " + run.setting())
                + ", which is not kept; the same study with another --out may show one\n";
    }

    private OverallOutcome ofInstances() {
        if (summary.sum(Metric.BROKEN) > 0) {
            return OverallOutcome.REFUTED;
        }
        return undecidedSettings() > 0
                        || summary.sum(Metric.DECIDED) == 0
                        || !summary.lacking().isEmpty()
                        || !summary.unanswered().isEmpty()
                ? OverallOutcome.UNDECIDED
                : OverallOutcome.HOLDS;
    }

    /** One for each algorithm that is here, over all its settings. */
    private List<ObservedRunVerdicts> accounts() {
        return summary.settings().stream()
                .filter(it -> it.setting().algorithm().isPresent())
                .collect(Collectors.groupingBy(
                        it -> it.setting().texts().get(Key.PROTOCOL), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(ExperimentAnswer::account)
                .toList();
    }

    /** Stored runs count monitored rounds, not claims. Some instance of a run had at least the mean number of rounds. */
    static ObservedRunVerdicts account(List<SettingSummary> settings) {
        Protocol<?> protocol = settings.get(0).setting().algorithm().orElseThrow();
        int rounds = settings.stream()
                .flatMap(setting -> setting.runs().stream())
                .map(Run::measured)
                .filter(run -> run.get(Metric.WATCHED) > 0)
                .mapToInt(run -> (int) Math.ceil(run.get(Metric.ROUNDS_SEEN) / run.get(Metric.WATCHED)))
                .max()
                .orElse(0);
        ObservedRunVerdicts account = new ObservedRunVerdicts(
                protocol, rounds == 0 ? Map.of() : ObservedRunVerdicts.evaluations(protocol, 0, rounds));
        if (settings.stream().anyMatch(setting -> setting.sum(Metric.GOOD) > 0)) {
            protocol.spec().terminations().stream().findFirst().ifPresent(first -> account.exercised(first.name()));
        }
        return account;
    }

    private long undecidedSettings() {
        return summary.settings().stream()
                .filter(setting ->
                        setting.instances() - setting.sum(Metric.DECIDED) > undecided * setting.instances() + 1e-6)
                .count();
    }

    private String coldNote() {
        long cold = summary.sum(Metric.COLD);
        return cold == 0
                ? ""
                : "  note: " + Words.count((int) cold, "run")
                        + " on Akka ran before the JVM was warm; see the column cold of runs.csv\n";
    }

    private String undecidedNote() {
        if (summary.sum(Metric.DECIDED) == 0) {
            return "  undecided: nothing was decided before the limit\n";
        }
        long settings = undecidedSettings();
        return settings == 0
                ? ""
                : "  undecided: " + summary.undecided() + " of " + summary.instances()
                        + " instances reached the limit; --undecided allows " + NumberText.number(100 * undecided)
                        + " %, which is exceeded in " + Words.count((int) settings, "setting") + "\n";
    }

    private String text() {
        List<Key> varied = summary.experiment().varied();
        List<List<String>> rows = new ArrayList<>();
        List<String> header = new ArrayList<>();
        varied.forEach(key -> header.add(key.word()));
        List<GridAxis> arguments = summary.experiment().arguments();
        arguments.forEach(argument -> header.add(argument.name()));
        header.addAll(List.of("runs", "decided"));
        boolean onlyMedians = summary.lacksHistograms();
        header.addAll(onlyMedians ? List.of("median of run medians [95 %], ms") : LATENCY_COLUMNS);
        Statistic goal = summary.experiment().goal();
        boolean someGaps =
                summary.settings().stream().anyMatch(SettingSummary::hasGaps) && !goal.equals(LatencyStatistic.GAP);
        if (someGaps) {
            header.add(LatencyStatistic.GAP.words());
        }
        List<Statistic> asked = askedStatistics();
        asked.forEach(statistic -> header.add(heading(statistic)));
        header.addAll(List.of("median rounds", "median messages", "algorithm + signals + notices", "decisions/s"));
        boolean someOverridden =
                summary.origins().overridden() > summary.origins().fellBack();
        if (someOverridden) {
            header.add("overridden");
        }
        boolean someFellBack = summary.origins().fellBack() > 0;
        if (someFellBack) {
            header.add("fell back");
        }
        boolean someTold = summary.origins().told() > 0;
        if (someTold) {
            header.add("forwarded");
        }
        rows.add(header);
        for (SettingSummary setting : summary.settings()
                .subList(0, Math.min(MOST_LINES, summary.settings().size()))) {
            List<String> row = new ArrayList<>();
            varied.forEach(key -> row.add(setting.setting().texts().get(key)));
            arguments.forEach(argument -> row.add(argument.valueIn(setting.setting())));
            row.add("" + setting.runs().size());
            row.add(NumberText.percent(setting.decided().orElseThrow().estimate()));
            if (onlyMedians) {
                row.add(setting.quantile(Metric.LATENCY, 0.5)
                        .map(NumberText::millis)
                        .orElse(""));
            } else {
                for (LatencyStatistic statistic : LatencyStatistic.REPORTED) {
                    row.add(setting.latencies()
                            .map(pool -> statistic.isMean()
                                    ? LATENCY.interval(pool, statistic)
                                    : LATENCY.estimate(pool, statistic))
                            .orElse(""));
                }
                row.add(setting.latencies().map(LATENCY::max).orElse(""));
            }
            if (someGaps) {
                row.add(setting.gaps()
                        .map(gaps -> LATENCY.estimate(gaps, LatencyStatistic.GAP))
                        .orElse(""));
            }
            asked.forEach(statistic -> row.add(LATENCY.interval(setting, statistic)));
            for (Metric metric : List.of(Metric.ROUNDS, Metric.MESSAGES)) {
                row.add(setting.quantile(metric, 0.5)
                        .map(it -> NumberText.number(it.estimate()))
                        .orElse(""));
            }
            row.add(setting.messagesByPurpose(NumberText::number));
            row.add(setting.throughput()
                    .map(it -> NumberText.number(it.estimate()))
                    .orElse(""));
            if (someOverridden) {
                row.add(setting.overrides());
            }
            if (someFellBack) {
                row.add(setting.fallbacks());
            }
            if (someTold) {
                row.add(ToldResults.share(setting.origins()));
            }
            rows.add(row);
        }
        String more = summary.settings().size() > MOST_LINES
                ? "  … and " + (summary.settings().size() - MOST_LINES) + " further settings in the files\n"
                : "";
        return "SAMPLED " + Words.count(summary.runs(), "run") + " of "
                + Words.count(summary.settings().size(), "setting") + "   "
                + summary.experiment().name() + "\n"
                + table(rows) + more
                + Stream.concat(summary.notes().stream(), summary.help().stream())
                        .map(note -> "  " + note + "\n")
                        .collect(Collectors.joining())
                + rankings()
                + "  " + summary.rules() + "\n"
                + summary.monitoring().map(note -> "  " + note + "\n").orElse("")
                + coldNote()
                + IdleRoundNotes.of(summary.settings())
                + undecidedNote()
                + Stream.concat(summary.unanswered().stream(), summary.lacking().stream())
                        .map(sentence -> "  undecided: " + sentence + "\n")
                        .collect(Collectors.joining())
                + origins() + folder.map(this::files).orElse("");
    }

    /** What gets a column with an interval, beside the mean: the goal, the axes of the plot, and the study's own measures. */
    private List<Statistic> askedStatistics() {
        return Stream.<Stream<? extends Statistic>>of(
                        Stream.of(summary.experiment().goal()),
                        summary.experiment().plot().named(),
                        summary.measures().stream().filter(it -> !it.isBuiltIn()))
                .<Statistic>flatMap(Function.identity())
                .filter(it -> !it.equals(LatencyStatistic.MEAN))
                .distinct()
                .toList();
    }

    private String files(Path written) {
        return "  report:  " + written.resolve("report.html") + "\n"
                + (summary.experiment().plot().isDesigned()
                        ? "  figure:  " + written.resolve("plots").resolve("main.svg") + "\n"
                        : "")
                + (summary.experiment().instanceRows() && summary.lacking().isEmpty()
                        ? "  rows:    " + written.resolve(InstanceCsv.FILE) + "\n"
                        : "");
    }

    /** The heading of a column with the statistic and its interval. */
    static String heading(Statistic statistic) {
        if (statistic instanceof Measure measure) {
            return measure.label() + " [95 %]";
        }
        return (statistic.equals(LatencyStatistic.GAP) ? statistic.words() : "latency " + statistic.name())
                + " [95 %], ms";
    }

    private String rankings() {
        List<Ranking> rankings = summary.lacksHistograms() ? List.of() : Ranking.of(summary);
        return rankings.size() > MOST_RANKINGS
                ? "  the report ranks the values of " + summary.experiment().x().name() + "\n"
                : rankings.stream()
                        .flatMap(ranking -> ranking.sentence().stream())
                        .map(sentence -> "  " + sentence + "\n")
                        .collect(Collectors.joining());
    }

    /** A line for each algorithm, with the hash and the origin of its classes. */
    private String origins() {
        return summary.experiment().settings().stream()
                .flatMap(setting -> origin(setting).stream())
                .distinct()
                .collect(Collectors.joining());
    }

    private Optional<String> origin(Setting setting) {
        Optional<String> hash =
                Optional.ofNullable(environment.get(CONTENT_OF + setting.texts().get(Key.PROTOCOL)));
        return setting.algorithm()
                .flatMap(algorithm -> hash.map(
                        it -> "  " + algorithm.name() + ": " + AnswerFormat.classes(it, algorithm.origin()) + "\n"));
    }

    static String table(List<List<String>> rows) {
        int columns = rows.get(0).size();
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder(" ");
            for (int i = 0; i < columns; i++) {
                int column = i;
                int width = rows.stream()
                        .mapToInt(it -> it.get(column).length())
                        .max()
                        .orElse(0);
                line.append(' ')
                        .append(row.get(i))
                        .append(" ".repeat(width - row.get(i).length() + 1));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }
}
