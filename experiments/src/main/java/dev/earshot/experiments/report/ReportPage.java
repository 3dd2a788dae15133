package dev.earshot.experiments.report;

import static dev.earshot.experiments.report.NumberText.number;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.RunDesign;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.outcome.InstanceEnd;
import dev.earshot.experiments.plot.Plot;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.CostRatio;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.Statistic;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.engine.plumbing.PageStyle;
import dev.earshot.specs.engine.plumbing.PageTable;
import dev.earshot.specs.engine.plumbing.PageTable.Cell;
import dev.earshot.specs.engine.plumbing.XmlText;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The report as one page that needs nothing else: no network, no scripts. It holds aggregates, so its size depends only
 * on the grid.
 */
final class ReportPage {
    /** Longer tables are not read; the rest is in summary.json. */
    private static final int MOST_ROWS = 400;

    private static final int TEXT_SIZE = 14;
    private static final String WINNER = "winner";

    private static final LatencyText LATENCY = new LatencyText(NumberText::number);

    private final Summary summary;
    private final Experiment experiment;
    private final Map<String, Plot> plots;
    private final Map<String, String> environment;
    private final StringBuilder out = new StringBuilder();
    /** Null outside a table. */
    private PageTable table;

    private ReportPage(Summary summary, Map<String, Plot> plots, Map<String, String> environment) {
        this.summary = summary;
        this.experiment = summary.experiment();
        this.plots = plots;
        this.environment = environment;
    }

    /** The page. */
    static String of(
            Summary summary,
            Plot main,
            Map<String, Plot> plots,
            Optional<RunPicture> picture,
            Map<String, String> environment) {
        ReportPage page = new ReportPage(summary, plots, environment);
        page.write(main, picture);
        return page.out.toString();
    }

    private void write(Plot main, Optional<RunPicture> picture) {
        out.append("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n")
                .append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n")
                .append("<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src"
                        + " 'unsafe-inline'; img-src data:\">\n<link rel=\"icon\" href=\"data:,\">\n");
        out.append("<title>")
                .append(text(experiment.name()))
                .append(" · Earshot</title>\n<style>")
                .append(PageStyle.CSS)
                .append(PageStyle.read(ReportPage.class.getResourceAsStream("report.css")))
                .append("</style>\n</head>\n<body>\n<main>\n<p class=\"mark\">Earshot · study</p>\n<h1>");
        out.append(text(experiment.name())).append("</h1>\n");
        if (!experiment.question().isEmpty()) {
            paragraph(experiment.question(), "question");
        }
        summary.lacking().forEach(sentence -> paragraph("undecided: " + sentence, "warning"));
        summary.unanswered().forEach(sentence -> paragraph("undecided: " + sentence, "warning"));
        paragraph(Headline.of(summary), "headline");
        paragraph(summary.rules(), "muted");
        out.append(PlotFigure.ofMain(main));
        head();
        best();
        latencies();
        measures();
        figures();
        proved();
        plots();
        picture.map(RunPicture::html).ifPresent(out::append);
        setting();
        out.append("</main>\n</body>\n</html>\n");
    }

    private void head() {
        long undecided = summary.undecided();
        long broken = summary.sum(Metric.BROKEN);
        out.append("<ul class=\"tiles\">");
        tile(summary.runs(), "runs");
        tile(summary.settings().size(), "settings");
        tile(summary.instances(), "instances");
        tile(undecided, "undecided");
        tile(broken, "with a false claim");
        out.append("</ul>\n");
        warnings().forEach(line -> paragraph(line, "warning"));
        summary.help().forEach(line -> paragraph(line, "told"));
        if (summary.sum(Metric.COLD) > 0) {
            paragraph(
                    summary.sum(Metric.COLD)
                            + " runs on Akka were the first of their setting in their JVM, as the warm-up"
                            + " did not come to them; their latencies have a part that is loading and compiling code.",
                    "muted");
        }
        summary.monitoring().ifPresent(note -> paragraph(note, "muted"));
        paragraph(
                checked() + " A latency lasts from the proposal of an instance until " + ends() + ";"
                        + " an undecided one is longer than any. Latencies and throughput are over all instances after any warm-up."
                        + " Bars and brackets are 95 % confidence intervals, with the run as the unit.",
                "muted");
    }

    private List<String> warnings() {
        return UnsafeProtocols.warnings(summary.settings(), experiment.varied());
    }

    private String checked() {
        if (summary.settings().stream().anyMatch(it -> it.setting().algorithm().isEmpty())) {
            return "The runs do not say which claims were checked.";
        }
        if (summary.settings().stream()
                .allMatch(it ->
                        it.setting().algorithm().orElseThrow().spec().claims().isEmpty())) {
            return "No safety claim is stated, so none was checked.";
        }
        if (summary.sum(Metric.WATCHED) == 0) {
            return "No instance was monitored, so no claim was checked.";
        }
        return "Safety claims were monitored at the lock-step cuts of "
                + (summary.monitoring().isEmpty() ? "every simulated run" : "those instances")
                + (summary.sum(Metric.BROKEN) == 0 ? "; none was false." : ".")
                + " Reachable claims were not checked, and termination only where its good rounds occurred.";
    }

    private String ends() {
        List<String> ends = experiment.axes().get(Key.END);
        return ends.size() == 1
                ? InstanceEnd.parse(ends.get(0)).condition()
                : "it has the results that the key end names";
    }

    private void tile(long figure, String label) {
        out.append("<li><b>").append(String.format(Locale.ROOT, "%,d", figure)).append("</b>");
        out.append(label).append("</li>");
    }

    /**
     * For each setting of the other keys the value of x that decided fastest, and whether another one may be as fast.
     */
    private void best() {
        List<Ranking> rankings = Ranking.of(summary);
        if (rankings.isEmpty()) {
            return;
        }
        Statistic goal = experiment.goal();
        String leader = goal.isTime() ? "fastest" : "lowest";
        out.append(goal.isTime() ? "<h2>Fastest " : "<h2>Best ")
                .append(text(experiment.x().name()))
                .append("</h2>\n");
        if (summary.lacksHistograms()) {
            paragraph("Not ranked: these runs " + LatencyText.NO_HISTOGRAMS + ".", "muted");
            return;
        }
        boolean paired = experiment.axes().get(Key.RANDOM_NUMBERS).equals(List.of(RunDesign.SHARED));
        paragraph(
                "By the " + goal.words() + (goal.equals(LatencyStatistic.GAP) ? " of a run" : " of all instances")
                        + (paired ? ", with runs compared in pairs" : "")
                        + ". Only settings that finished at least " + FinishedRuns.PERCENT
                        + " % of their runs and violated no claim are compared."
                        + " A setting is as good if its confidence interval shows it to be at most 5 % "
                        + (goal.isTime() ? "slower" : "higher") + " than the " + leader + ".",
                "muted");
        open(
                "setting",
                experiment.x().name(),
                "decided",
                goal.words() + goal.unit(", "),
                "ratio to the " + leader,
                "answer",
                "lowest");
        List<Ranking> ranked = rankings.stream()
                .limit(Math.max(1, MOST_ROWS / experiment.x().values().size()))
                .toList();
        ranked.forEach(this::ranking);
        close();
        ranked.stream()
                .filter(ranking -> ranking.obstacle().isPresent())
                .flatMap(ranking -> ranking.sentence().stream())
                .forEach(sentence -> paragraph(sentence, "warning"));
    }

    private void ranking(Ranking ranking) {
        List<SettingSummary> settings = ranking.settings();
        Map<Setting, CostRatio> ratios = ranking.ratios();
        Map<Setting, String> lowest = new HashMap<>();
        for (Statistic by :
                new LinkedHashSet<>(List.<Statistic>of(ranking.goal(), LatencyStatistic.MEAN, LatencyStatistic.P99))) {
            ranking.winner(by)
                    .ifPresent(it -> lowest.merge(
                            it.setting(),
                            by.equals(ranking.goal())
                                    ? by.name()
                                    : by.name() + (ranking.goal().isTime() ? "" : " latency") + " of " + figure(it, by)
                                            + " ms",
                            (a, b) -> a + ", " + b));
        }
        Optional<Setting> winner = ranking.winner(ranking.goal()).map(SettingSummary::setting);
        for (SettingSummary it : settings) {
            Optional<CostRatio> ratio = Optional.ofNullable(ratios.get(it.setting()));
            boolean wins = winner.equals(Optional.of(it.setting()));
            String answer =
                    ratio.map(Ranking::answer).orElse(Ranking.violates(it) ? Ranking.VIOLATES : it.whyLeftOut());
            List<Cell> cells = cells(
                    ranking.label().isEmpty() ? "all" : ranking.label(),
                    ranking.valueOfX(it),
                    it.decided()
                            .map(part -> NumberText.percent(part.estimate()))
                            .orElse(""),
                    figure(it, ranking.goal()),
                    ratio.map(CostRatio::text).orElse(""),
                    wins ? WINNER : answer,
                    lowest.getOrDefault(it.setting(), ""));
            table.add(wins ? WINNER : "", cells);
        }
    }

    private static String figure(SettingSummary setting, Statistic statistic) {
        return LATENCY.interval(setting, statistic);
    }

    private void latencies() {
        out.append("<h2>Latency of all instances, ms</h2>\n");
        open("setting", "instances", "mean", "p50", "p90", "p99", "p99.9", "max", "longest gap of a run");
        for (SettingSummary setting : shown()) {
            List<String> cells = new ArrayList<>(List.of(label(setting)));
            cells.add(
                    setting.latencies().map(pool -> number(pool.all().count())).orElse(""));
            LatencyStatistic.REPORTED.forEach(statistic -> cells.add(figure(setting, statistic)));
            cells.add(setting.latencies().map(LATENCY::max).orElse(""));
            cells.add(figure(setting, LatencyStatistic.GAP));
            row(cells.toArray(String[]::new));
        }
        close();
        List<String> above = warnings();
        summary.notes().stream().filter(note -> !above.contains(note)).forEach(note -> paragraph(note, "muted"));
    }

    private void measures() {
        List<Measure> measures = summary.measures();
        if (measures.isEmpty()) {
            return;
        }
        out.append("<h2>Measures</h2>\n");
        open(Stream.concat(Stream.of("setting"), measures.stream().map(Measure::label))
                .toArray(String[]::new));
        for (SettingSummary setting : shown()) {
            row(Stream.concat(Stream.of(label(setting)), measures.stream().map(it -> figure(setting, it)))
                    .toArray(String[]::new));
        }
        close();
        paragraph(
                "All leave the warm-up out. A recorded value is a mean, and a recorded event is counted per instance."
                        + " timed-out is the share of the rounds that their timeout has closed.",
                "muted");
    }

    private void plots() {
        out.append("<h2>Plots</h2>\n<div class=\"plots\">\n");
        plots.forEach((file, plot) -> out.append(PlotFigure.of(file, plot)));
        out.append("</div>\n");
        paragraph(
                "Each plot is an SVG file of its own in the folder plots beside this page, with its data as CSV."
                        + (experiment.plot().all()
                                ? ""
                                : " To add all further plots, give the same command with --set plots=all."),
                "muted");
    }

    private void figures() {
        Statistic goal = experiment.goal();
        out.append("<h2>Figures</h2>\n");
        open("setting", goal.words() + goal.unit(", "), "decided", "rounds", "messages per decision", "decisions/s");
        for (SettingSummary setting : shown()) {
            row(
                    label(setting),
                    figure(setting, goal),
                    setting.decided().map(NumberText::percent).orElse(""),
                    estimate(setting, Metric.ROUNDS),
                    estimate(setting, Metric.MESSAGES),
                    setting.throughput().map(it -> number(it.estimate())).orElse(""));
        }
        close();
        out.append("<details><summary>Runs, phases and messages</summary>\n");
        runsAndMessages();
        out.append("</details>\n<details><summary>Timeouts, and the help of the runtime</summary>\n");
        timeoutsAndHelp();
        out.append("</details>\n");
        if (summary.settings().size() > MOST_ROWS) {
            paragraph(
                    "The first " + MOST_ROWS + " of " + summary.settings().size() + "; all are in summary.json.",
                    "muted");
        }
    }

    private void runsAndMessages() {
        open(
                "setting",
                "runs",
                "median of run medians, ms",
                "phases",
                "algorithm + signals + notices",
                "late messages",
                "early");
        for (SettingSummary setting : shown()) {
            row(
                    label(setting),
                    "" + setting.runs().size(),
                    setting.quantile(Metric.LATENCY, 0.5)
                            .map(NumberText::millis)
                            .orElse(""),
                    estimate(setting, Metric.PHASES),
                    setting.messagesByPurpose(NumberText::number),
                    number(setting.sum(Metric.LATE)),
                    number(setting.sum(Metric.EARLY)));
        }
        close();
    }

    private void timeoutsAndHelp() {
        open("setting", "closed by timeout", "overridden", "fell back", "forwarded");
        for (SettingSummary setting : shown()) {
            double closings = setting.sum(Metric.ENOUGH) + setting.sum(Metric.TIMEOUT) + setting.sum(Metric.CATCH_UP);
            row(
                    label(setting),
                    closings == 0 ? "" : NumberText.percent(setting.sum(Metric.TIMEOUT) / closings),
                    setting.overrides(),
                    setting.fallbacks(),
                    ToldResults.share(setting.origins()));
        }
        close();
    }

    /** How many instances kept the assumptions, and so are covered by any proof of the claims. */
    private void proved() {
        out.append("<h2>What proofs say of these runs</h2>\n");
        paragraph(
                "The safety claims of an algorithm speak of instances that kept its assumptions in every round, and its"
                        + " termination of those in which a good phase was seen. Whether they are proved for every number of"
                        + " processes is what earshot verify answers. An instance can decide without a good phase.",
                "muted");
        open(
                "setting",
                "assumed of every round",
                "instances that kept it",
                "termination",
                "instances with a good phase",
                "rounds until it began",
                "mean heard-of set",
                "mean kernel");
        for (SettingSummary setting : shown()) {
            Optional<Spec<?>> spec = setting.setting().algorithm().map(Protocol::spec);
            row(
                    label(setting),
                    spec.map(ReportPage::assumed).orElse("unknown"),
                    setting.proportion(Metric.KEPT, Metric.WATCHED)
                            .map(NumberText::percent)
                            .orElse("not looked at"),
                    spec.map(ReportPage::termination).orElse("unknown"),
                    setting.good().map(NumberText::percent).orElse(""),
                    setting.quantile(Metric.UNTIL_GOOD, 0.5)
                            .map(it -> Double.isInfinite(it.estimate())
                                    ? "none in the median instance"
                                    : number(it.estimate()))
                            .orElse(""),
                    estimate(setting, Metric.HEARD),
                    estimate(setting, Metric.KERNEL));
        }
        close();
    }

    private static String assumed(Spec<?> spec) {
        return spec.assumptions().isEmpty()
                ? "nothing"
                : spec.assumptions().stream().map(Assumption::name).collect(Collectors.joining(" and "));
    }

    private static String termination(Spec<?> spec) {
        return spec.terminations().isEmpty()
                ? "none stated"
                : spec.terminations().get(0).name();
    }

    private List<SettingSummary> shown() {
        return summary.settings()
                .subList(0, Math.min(MOST_ROWS, summary.settings().size()));
    }

    private String label(SettingSummary setting) {
        String label = Plots.label(setting, experiment.varied());
        return label.isEmpty() ? "all" : label;
    }

    private static String estimate(SettingSummary setting, Metric metric) {
        return setting.quantile(metric, 0.5).map(it -> number(it.estimate())).orElse("");
    }

    private void setting() {
        out.append("<h2>Setting</h2>\n");
        open("key", "values");
        experiment.namedAxes().forEach((key, values) -> row(key.word(), String.join(" · ", values)));
        row(
                "repetitions",
                experiment.repetitions()
                        + experiment
                                .until()
                                .map(it -> ", fewer where " + it.statistic().name() + " is known within "
                                        + number(100 * it.within()) + " %")
                                .orElse(""));
        row("seed", "" + experiment.seed());
        environment.forEach(this::row);
        close();
    }

    private void open(String... headers) {
        table = new PageTable("", TEXT_SIZE, cells(headers));
    }

    private void row(String... fields) {
        table.add("", cells(fields));
    }

    private static List<Cell> cells(String... texts) {
        return Stream.of(texts).map(Cell::of).toList();
    }

    private void close() {
        out.append(table.html());
        table = null;
    }

    private void paragraph(String words, String style) {
        out.append("<p class=\"")
                .append(style)
                .append("\">")
                .append(text(words))
                .append("</p>\n");
    }

    private static String text(String words) {
        return XmlText.content(words);
    }
}
