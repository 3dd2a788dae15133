package dev.earshot.cli.run;

import dev.earshot.cli.console.Assumed;
import dev.earshot.cli.console.Words;
import dev.earshot.experiments.Key;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.experiments.run.SingleInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The sums of simulated runs. They are all that shards store. */
@NullMarked
class SimulatedTotals extends InstanceTotals {
    private final List<Long> times = new ArrayList<>();
    private long messages;
    private int runs;
    private int firstUndecided = -1;
    private int broken;

    void add(SingleInstance.Brief run) {
        firstUndecided = firstUndecided < 0 && run.decided().isEmpty() ? runs : firstUndecided;
        runs++;
        messages += run.messages();
        addLooked(run.looked());
        addEnded(run.decided(), OptionalInt.of(run.rounds()), run.origins());
        run.decided().ifPresent(any -> times.add(run.last()));
        broken += run.brokeAssumption() ? 1 : 0;
    }

    int runs() {
        return runs;
    }

    /** The number of the first run without a decision; -1 if there is none. */
    int firstUndecided() {
        return firstUndecided;
    }

    long messages() {
        return messages;
    }

    /** When the last process of each run that was decided had its result, in nanoseconds, in order. */
    private List<Long> times() {
        return times.stream().sorted().toList();
    }

    /** What became of several runs, for a person. */
    List<String> lines() {
        List<String> lines = new ArrayList<>(resultLines("run"));
        lines.addAll(RuntimeHelp.lines(origins()));
        roundsText().ifPresent(rounds -> {
            List<Long> sorted = times();
            lines.add("the last process decided at " + millis(sorted.get(0)) + " to "
                    + millis(sorted.get(sorted.size() - 1)) + ", "
                    + millis(sorted.get((sorted.size() - 1) / 2)) + " in the median");
            lines.add("after " + rounds
                    + (decided() < runs ? ", in the runs that were decided" : "")
                    + (origins().told() > 0 ? ", not counting forwarded decisions" : ""));
        });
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
        return summary("runs", allRuns, undecided, refuted, Map.of("messages", messages));
    }

    /** Adds what became of the runs to the data of an answer. */
    void putInto(Map<String, Object> data) {
        data.put("results", results());
        data.put("origins", ToldResults.data(origins()));
        data.put("meanRounds", meanRounds());
        data.put("decidedNanos", times());
    }
}
