package dev.earshot.experiments.report;

import dev.earshot.experiments.GridAxis;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.run.Metric;
import dev.earshot.experiments.statistics.CostRatio.Verdict;
import dev.earshot.experiments.statistics.LatencyStatistic;
import dev.earshot.experiments.statistics.Statistic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The sentence with which a report opens. It recommends a setting only where its ranking calls it as good as the
 * fastest: to have the lowest estimate is not enough.
 */
@NullMarked
final class Headline {
    private static final int MAX_NAMED = 3;
    private static final LatencyText LATENCY = new LatencyText(NumberText::number);

    /** A main clause, and the settings whose caveats must follow it. */
    private record Finding(String text, List<SettingSummary> about) {}

    private final Summary summary;
    private final GridAxis x;
    private final Statistic goal;
    private final List<GridAxis> others;
    private final List<Ranking> rankings;
    /** Of the settings that are ranked. */
    private final Map<Setting, Verdict> verdicts = new HashMap<>();

    private Headline(Summary summary) {
        this.summary = summary;
        this.x = summary.experiment().x();
        this.goal = summary.experiment().goal();
        this.others = summary.experiment().besideX();
        this.rankings = Ranking.of(summary);
        for (Ranking ranking : rankings) {
            ranking.ratios().forEach((setting, ratio) -> verdicts.put(setting, ratio.verdict(Ranking.TOLERANCE)));
        }
    }

    static String of(Summary summary) {
        Headline headline = new Headline(summary);
        Finding finding = headline.finding();
        String caveats = Stream.of(headline.violation(finding.about()), undecided(finding.about()))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", and "));
        return finding.text() + (caveats.isEmpty() ? "" : "; " + caveats) + ".";
    }

    private Finding finding() {
        List<SettingSummary> all = summary.settings();
        if (summary.lacksSettings()) {
            return new Finding("No setting is ranked, since some have no runs", all);
        } else if (summary.lacksHistograms()) {
            return new Finding("No setting is ranked, since these runs kept only their median latencies", all);
        } else if (summary.sum(Metric.DECIDED) == 0
                || all.stream().allMatch(it -> it.estimate(goal).isEmpty())) {
            return new Finding("No " + measured() + " was measured", all);
        } else if (all.size() == 1) {
            return new Finding("The " + goal.words() + " is " + figure(all.get(0)), all);
        } else if (rankings.isEmpty()) {
            return new Finding(
                    "No setting is ranked, since the values of " + x.name() + " measure different things", all);
        } else if (verdicts.isEmpty() && obstacle().isPresent()) {
            return new Finding("No setting is ranked, since " + obstacle().get(), all);
        } else if (verdicts.isEmpty()) {
            return new Finding("No setting is ranked, since none " + conditions(), all);
        } else if (verdicts.size() == 1) {
            SettingSummary only = judged(all, Verdict.AS_GOOD).get(0);
            return new Finding(
                    "Only " + Plots.label(only, summary.experiment().varied()) + " " + conditions() + ", with a "
                            + goal.words() + " of " + figure(only),
                    List.of(only));
        }
        Finding compared = compared();
        String scope = "Among the " + verdicts.size()
                + (verdicts.size() == all.size()
                        ? " settings"
                        : " of " + all.size() + " settings that " + conditions());
        return new Finding(scope + ", " + compared.text(), compared.about());
    }

    private String measured() {
        return goal instanceof LatencyStatistic latency ? (latency.isGap() ? "gap" : "latency") : goal.name();
    }

    private Optional<String> obstacle() {
        return rankings.stream().flatMap(ranking -> ranking.obstacle().stream()).findFirst();
    }

    /** What the settings that were left out failed to do. */
    private String conditions() {
        List<String> conditions = new ArrayList<>();
        if (!summary.settings().stream().allMatch(SettingSummary::finishes)) {
            conditions.add("finished " + FinishedRuns.PERCENT + " % of the runs");
        }
        if (obstacle().isPresent()) {
            conditions.add("ran long enough along with all rivals");
        } else if (summary.settings().stream().anyMatch(it -> it.estimate(goal).isEmpty())) {
            conditions.add("outlasted the warm-up");
        }
        if (summary.sum(Metric.BROKEN) > 0) {
            conditions.add("ran without violating a claim");
        }
        return String.join(" and ", conditions);
    }

    private Finding compared() {
        List<SettingSummary> good = judged(summary.settings(), Verdict.AS_GOOD);
        if (good.isEmpty()) {
            List<SettingSummary> open = judged(summary.settings(), Verdict.CANNOT_TELL);
            List<String> values = summary.settings().stream()
                    .filter(open::contains)
                    .map(this::name)
                    .distinct()
                    .toList();
            boolean namesRivals = rankings.size() == 1 && values.size() <= MAX_NAMED;
            String which = namesRivals ? "of " + ToldResults.enumeration(values, MAX_NAMED) : x.name();
            return new Finding(
                    "the runs cannot tell which " + which + " has the lowest " + goal.words()
                            + (namesRivals ? "" : ruledOut()),
                    open);
        } else if (rankings.size() == 1) {
            SettingSummary best = good.get(0);
            boolean alone = judged(summary.settings(), Verdict.WORSE).size() == verdicts.size() - 1;
            return new Finding(
                    name(best)
                            + (alone ? " has the lowest " + goal.words() + ", " : within() + ", with ")
                            + figure(best)
                            + alsoGood(good.size() - 1),
                    good);
        }
        List<SettingSummary> oftenGood = Collections.max(
                good.stream()
                        .collect(Collectors.groupingBy(this::name, LinkedHashMap::new, Collectors.toList()))
                        .values(),
                Comparator.comparingInt(List::size));
        return oftenGood.size() < rankings.size() && rankings.size() <= MAX_NAMED
                ? ofEachRanking()
                : ofOneValue(oftenGood);
    }

    /** A clause on the values that are worse in every ranking; empty if there are none. */
    private String ruledOut() {
        List<String> worse = judged(summary.settings(), Verdict.WORSE).stream()
                .map(this::name)
                .toList();
        List<String> always = worse.stream()
                .distinct()
                .filter(value -> Collections.frequency(worse, value) == rankings.size())
                .toList();
        return always.isEmpty() ? "" : ", but they rule out " + ToldResults.enumeration(always, MAX_NAMED);
    }

    private static String alsoGood(int count) {
        return count == 0 ? "" : count == 1 ? ", and so is one other" : ", and so are " + count + " others";
    }

    private Finding ofEachRanking() {
        List<SettingSummary> best = new ArrayList<>();
        List<String> clauses = new ArrayList<>();
        List<String> open = new ArrayList<>();
        List<String> unranked = new ArrayList<>();
        for (Ranking ranking : rankings) {
            List<SettingSummary> good = judged(ranking.settings(), Verdict.AS_GOOD);
            if (ranking.ratios().isEmpty()) {
                unranked.add(ranking.label());
            } else if (good.isEmpty()) {
                open.add(ranking.label());
            } else {
                clauses.add(name(good.get(0)) + (best.isEmpty() ? within() : "") + " for " + ranking.label());
                best.add(good.get(0));
            }
        }
        return new Finding(
                ToldResults.enumeration(clauses, MAX_NAMED)
                        + (open.isEmpty() ? "" : ", while the runs cannot tell for " + String.join(" and ", open))
                        + (unranked.isEmpty() ? "" : ", and none is ranked for " + String.join(" and ", unranked)),
                best);
    }

    private Finding ofOneValue(List<SettingSummary> good) {
        String name = name(good.get(0));
        String keys =
                ToldResults.enumeration(others.stream().map(GridAxis::name).toList(), others.size());
        String where = " for " + (good.size() == rankings.size() ? "each" : good.size()) + " of the " + rankings.size()
                + (others.size() == 1 ? " values of " : " combinations of ") + keys
                + (good.size() == rankings.size() ? "" : which(good));
        long worse = judged(summary.settings(), Verdict.WORSE).stream()
                .map(this::name)
                .filter(name::equals)
                .count();
        long unranked = summary.settings().stream()
                .filter(it -> name(it).equals(name) && !verdicts.containsKey(it.setting()))
                .count();
        long open = rankings.size() - good.size() - worse - unranked;
        return new Finding(
                name
                        + within()
                        + where
                        + (worse == 0 ? "" : ", but worse for " + worse)
                        + (unranked == 0 ? "" : ", and is not ranked for " + unranked)
                        + (open == 0 ? "" : ", while the runs cannot tell for " + open),
                good);
    }

    /** The rankings of these settings, in parentheses. Their labels may have commas. */
    private String which(List<SettingSummary> settings) {
        String named = rankings.stream()
                .filter(ranking -> !Collections.disjoint(ranking.settings(), settings))
                .limit(MAX_NAMED)
                .map(Ranking::label)
                .collect(Collectors.joining("; "));
        return " (" + named + (settings.size() > MAX_NAMED ? "; and " + (settings.size() - MAX_NAMED) + " more)" : ")");
    }

    /** Those with this verdict, the fastest first. */
    private List<SettingSummary> judged(List<SettingSummary> settings, Verdict verdict) {
        return settings.stream()
                .filter(it -> verdicts.get(it.setting()) == verdict)
                .sorted(Comparator.comparingDouble(it -> ComparisonWithBest.score(it, goal)))
                .toList();
    }

    private String name(SettingSummary setting) {
        return x.labelOf(setting.setting());
    }

    private String within() {
        return " is within " + Math.round(100 * Ranking.TOLERANCE) + " % of the lowest " + goal.words();
    }

    private String figure(SettingSummary setting) {
        return LATENCY.interval(setting.estimate(goal).orElseThrow()) + goal.unit(" ");
    }

    private Optional<String> violation(List<SettingSummary> about) {
        List<String> unsafe = summary.settings().stream()
                .filter(Ranking::violates)
                .map(Headline::protocol)
                .distinct()
                .filter(protocol -> about.stream().map(Headline::protocol).anyMatch(protocol::equals))
                .toList();
        return unsafe.isEmpty()
                ? Optional.empty()
                : Optional.of(ToldResults.enumeration(unsafe, MAX_NAMED) + " violated a claim"
                        + (about.stream().anyMatch(Ranking::violates) ? "" : " in another setting"));
    }

    private static String protocol(SettingSummary setting) {
        return Plots.label(setting, List.of(Key.PROTOCOL));
    }

    private static Optional<String> undecided(List<SettingSummary> about) {
        long all = about.stream().mapToLong(SettingSummary::instances).sum();
        long open = all
                - (long)
                        about.stream().mapToDouble(it -> it.sum(Metric.DECIDED)).sum();
        return open == 0 ? Optional.empty() : Optional.of(open + " of " + all + " instances stayed undecided");
    }
}
