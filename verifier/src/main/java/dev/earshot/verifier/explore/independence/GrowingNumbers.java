package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The counters and ballots of an algorithm: numbers without a bound, which the code only copies, changes by a small amount,
 * and compares with each other or with small numbers. Only the distances between them matter, and a large distance is as
 * good as a larger one.
 *
 * <p>So a loop repeats for ever if those numbers that grow at different rates are far apart, with the faster ones above.
 * Small numbers count as ones that do not grow. If a count of silent phases goes from 20 to 23 in a lap, and is only
 * compared with 2, each later lap takes the same branches. As with timestamps, no run is long enough for an overflow.
 */
@NullMarked
public final class GrowingNumbers {
    /** No number is taken to grow, so a loop must come back to the same ones. */
    static final GrowingNumbers NONE = new GrowingNumbers(Phases.NOT_SEEN.clocks(), 0, 0);

    /** The numbers of all processes after so many rounds. */
    public record Snapshot(int round, List<Long> numbers) {}

    private final TimestampAbstraction fields;

    /** The most by which one round changes a number that it copies. */
    private final long step;

    /** The largest magnitude of a small number, or of the rest in a comparison. */
    private final long small;

    GrowingNumbers(TimestampAbstraction fields, long step, long small) {
        this.fields = fields;
        this.step = step;
        this.small = small;
    }

    /**
     * Those of the algorithm among n processes; none if one is used in another way, or the code cannot be read.
     *
     * @param claims the names of the assumptions and terminations that count
     * @param clocks the fields that are taken for numbers of phases, and so are none of these
     */
    public static GrowingNumbers of(
            Protocol<? extends RoundProcess<?, ?>> protocol, int n, Set<String> claims, TimestampAbstraction clocks) {
        return TranslationCache.of(protocol, claims, () -> {})
                .system()
                .filter(any -> !protocol.isAltered())
                .map(read -> GrowingNumberUses.find(read, n, protocol.parameters(), claims, clocks))
                .orElse(NONE);
    }

    /** A copy of the fields of a process, with 0 for each of the numbers. */
    public Object[] leftOut(Object[] process) {
        return fields.moved(process, any -> 0);
    }

    /** The numbers of the run, in an order that is the same in states that differ in them alone. */
    public Snapshot of(Lockstep<?> run) {
        List<Long> numbers = new ArrayList<>();
        for (Object[] process : run.values()) {
            fields.moved(process, number -> {
                numbers.add(number);
                return number;
            });
        }
        return new Snapshot(run.round(), numbers);
    }

    /** Whether the rounds between two states that differ in these numbers alone take the same branches again and again. */
    public boolean goOnAlike(Snapshot before, Snapshot after) {
        // each number in these rounds is within this distance of 0 or of one that they began with
        long reach = step * (after.round() - before.round()) + small;
        NavigableMap<Long, LongSummaryStatistics> byGrowth = new TreeMap<>();
        byGrowth.computeIfAbsent(0L, any -> new LongSummaryStatistics()).accept(0L);
        for (int i = 0; i < before.numbers().size(); i++) {
            long number = before.numbers().get(i);
            byGrowth.computeIfAbsent(after.numbers().get(i) - number, any -> new LongSummaryStatistics())
                    .accept(number);
        }
        return byGrowth.entrySet().stream().allMatch(slower -> {
            Map.Entry<Long, LongSummaryStatistics> faster = byGrowth.higherEntry(slower.getKey());
            return Math.abs(slower.getKey()) <= reach
                    && (faster == null
                            || faster.getValue().getMin() - slower.getValue().getMax() > 2 * reach + small);
        });
    }
}
