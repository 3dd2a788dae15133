package dev.earshot.cli.run;

import dev.earshot.cli.console.Words;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.runtime.monitor.Looked;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The sums that a command reports of its instances, in virtual or in real time. Any thread may add to them. */
@NullMarked
class InstanceTotals {
    private final Map<String, Integer> results = new TreeMap<>();
    private final IntSummaryStatistics rounds = new IntSummaryStatistics();
    private Looked looked = Looked.NOTHING;
    private ResultOrigins origins = ResultOrigins.NONE;
    private int decided;
    private int mostRounds;

    /**
     * Adds an instance that has ended.
     *
     * @param values its different results as a text; empty if it is undecided
     * @param length its rounds; empty if they are unknown, since every result was told
     */
    synchronized void addEnded(Optional<String> values, OptionalInt length, ResultOrigins ofResults) {
        origins = origins.plus(ofResults);
        mostRounds = Math.max(mostRounds, length.orElse(0));
        if (values.isPresent()) {
            decided++;
            results.merge(values.get(), 1, Integer::sum);
            length.ifPresent(rounds);
        }
    }

    public synchronized void addLooked(Looked more) {
        looked = looked.plus(more);
    }

    synchronized int decided() {
        return decided;
    }

    /** Where the results came from. */
    synchronized ResultOrigins origins() {
        return origins;
    }

    /** How much the claims were checked. */
    synchronized Looked looked() {
        return looked;
    }

    /** In how many instances each result was decided, by its text. */
    synchronized Map<String, Integer> results() {
        return new TreeMap<>(results);
    }

    /** A line for each result, which calls an instance by this noun. */
    List<String> resultLines(String noun) {
        return results().entrySet().stream()
                .map(it -> "decided " + it.getKey() + " in " + Words.count(it.getValue(), noun))
                .toList();
    }

    /** How many rounds the decided instances took; empty if that is known of none. */
    synchronized Optional<String> roundsText() {
        return rounds.getCount() == 0 ? Optional.empty() : Optional.of(Words.rounds(rounds));
    }

    synchronized @Nullable Double meanRounds() {
        return rounds.getCount() == 0 ? null : rounds.getAverage();
    }

    /** The figures of the last line of an answer, whose first is the count under this key. The costs follow the rounds. */
    synchronized Map<String, Object> summary(
            String key, int count, int undecided, int refuted, Map<String, Long> costs) {
        Map<String, Object> summary = new LinkedHashMap<>();
        summary.put(key, count);
        summary.put("decided", decided);
        summary.put("undecided", undecided);
        summary.put("refuted", refuted);
        summary.put("rounds", mostRounds);
        summary.putAll(costs);
        Words.summarise(summary, looked.held(), refuted > 0);
        summary.putAll(RuntimeHelp.resultKeys(origins));
        return summary;
    }
}
