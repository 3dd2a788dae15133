package dev.earshot.cli.run;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Words;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.runtime.monitor.Looked;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The sums of simulated runs. They are all that shards store. */
@NullMarked
class SimulatedTotals {
    private final Map<String, Integer> results = new TreeMap<>();
    private final IntSummaryStatistics rounds = new IntSummaryStatistics();
    private final List<Long> times = new ArrayList<>();
    private Looked looked = Looked.NOTHING;
    private ResultOrigins origins = ResultOrigins.NONE;
    private long messages;
    private int runs;
    private int firstUndecided = -1;
    private int broken;
    private int mostRounds;

    void add(SingleInstance.Brief run) {
        firstUndecided = firstUndecided < 0 && run.decided().isEmpty() ? runs : firstUndecided;
        runs++;
        mostRounds = Math.max(mostRounds, run.rounds());
        messages += run.messages();
        looked = looked.plus(run.looked());
        origins = origins.plus(run.origins());
        run.decided().ifPresent(values -> {
            times.add(run.last());
            rounds.accept(run.rounds());
            results.merge(values, 1, Integer::sum);
        });
        broken += run.brokeAssumption() ? 1 : 0;
    }

    int runs() {
        return runs;
    }

    /** The number of the first run without a decision; -1 if there is none. */
    int firstUndecided() {
        return firstUndecided;
    }

    int decided() {
        return times.size();
    }

    long messages() {
        return messages;
    }

    /** When the last process of each run that was decided had its result, in nanoseconds, in order. */
    List<Long> times() {
        return times.stream().sorted().toList();
    }

    /** Where the results of all runs came from, decided or not. */
    ResultOrigins origins() {
        return origins;
    }

    /** How much the claims were checked. */
    Looked looked() {
        return looked;
    }

    /** What became of several runs, for a person. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        results.forEach((value, count) -> lines.add("decided " + value + " in " + Words.count(count, "run")));
        lines.addAll(RuntimeHelp.lines(origins));
        if (decided() > 0) {
            List<Long> sorted = times();
            lines.add("the last process decided at " + millis(sorted.get(0)) + " to "
                    + millis(sorted.get(sorted.size() - 1)) + ", "
                    + millis(sorted.get((sorted.size() - 1) / 2)) + " in the median");
            lines.add("after " + Words.rounds(rounds)
                    + (decided() < runs ? ", in the runs that were decided" : "")
                    + (origins.told() > 0 ? ", not counting told results" : ""));
        }
        lines.add(String.format(Locale.ROOT, "%.1f messages a run", (double) messages / runs));
        return lines;
    }

    static String millis(long nanos) {
        return String.format(Locale.ROOT, "%.3f ms", nanos / 1e6);
    }

    /** The line on the runs that were not decided within this limit, if the first of all has this seed. */
    String undecidedLine(String limit, long seed) {
        return "  undecided: " + Words.count(runs - decided(), "run") + " left a live process undecided after "
                + limit + " of virtual time"
                + (runs > 1 ? "; the first has seed " + (seed + firstUndecided) : "") + "\n";
    }

    /** The line on an {@link UnmetEvent}; empty if there is none. */
    Optional<String> unreached(Function<Key, String> options, List<SettingTraits.Trace> traces) {
        if (decided() < runs || runs == 0) {
            // an undecided run has waited beyond every time that is named
            return Optional.empty();
        }
        return UnmetEvent.line(options, traces, times);
    }

    /** The note on the runs that broke an assumption; empty if none did. */
    String assumptionNote() {
        return broken == 0
                ? ""
                : "  note: " + Words.count(broken, "run") + " broke an assumption on heard-of sets"
                        + Assumed.CONSEQUENCE + "\n";
    }

    /** The figures of the last line of an answer. */
    Map<String, Object> summary(int allRuns, int undecided, int refuted) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put("runs", allRuns);
        summary.put("decided", decided());
        summary.put("undecided", undecided);
        summary.put("refuted", refuted);
        summary.put("rounds", mostRounds);
        summary.put("messages", messages);
        Words.summarise(summary, looked.held(), refuted > 0);
        summary.putAll(RuntimeHelp.resultKeys(origins));
        return summary;
    }

    /** Adds what became of the runs to the data of an answer. */
    void putInto(Map<String, Object> data) {
        data.put("results", results);
        data.put("origins", ToldResults.data(origins));
        data.put("meanRounds", decided() == 0 ? null : rounds.getAverage());
        data.put("decidedNanos", times());
    }
}
