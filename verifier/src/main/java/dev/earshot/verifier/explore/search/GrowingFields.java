package dev.earshot.verifier.explore.search;

import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notices a field whose numbers or collections are larger from phase to phase, so that the states may never end. This is a
 * guess, and only decides whether a long search is given a bound.
 */
@NullMarked
final class GrowingFields {

    private final SearchSpace<?> plan;
    private final long[] largest;
    private final int[] phases;
    private final int[] lastPhase;
    private int seen;

    GrowingFields(SearchSpace<?> plan) {
        this.plan = plan;
        int fields = plan.setup().protocol().fields().names().size();
        this.largest = new long[fields];
        this.phases = new int[fields];
        this.lastPhase = new int[fields];
        Arrays.fill(lastPhase, -1);
    }

    /** Looks at the local states that are new after so many rounds. */
    void look(int rounds) {
        int phase = phaseOf(rounds);
        for (int end = plan.locals().size(); seen < end; seen++) {
            for (int f = 0; f < largest.length; f++) {
                long size = size(plan.locals().values(seen)[f]);
                if (size > largest[f]) {
                    largest[f] = size;
                    phases[f] += rounds > 0 && lastPhase[f] != phase ? 1 : 0;
                    lastPhase[f] = rounds > 0 ? phase : -1;
                }
            }
        }
    }

    private int phaseOf(int rounds) {
        return Math.max(0, rounds - 1) / plan.rounds().perPhase();
    }

    /** The names of the fields that have been larger than ever before in at least so many phases, and lately. */
    List<String> after(int rounds, int leastPhases) {
        return IntStream.range(0, largest.length)
                .filter(f -> phases[f] >= leastPhases && phaseOf(rounds) - lastPhase[f] <= 2)
                .filter(f -> plan.clocks() == null || !plan.clocks().fields().containsKey(f))
                .mapToObj(plan.setup().protocol().fields().names()::get)
                .toList();
    }

    /** The sum of the absolute values of its numbers, plus the number of its parts. */
    private static long size(@Nullable Object value) {
        if (value instanceof Number number) {
            return (long) Math.min(Math.abs(number.doubleValue()), 0x1p40);
        }
        if (value instanceof String text) {
            return text.length();
        }
        long size = 0;
        if (value != null && CompositeValues.isComposite(value)) {
            for (Object part : CompositeValues.of(value)) {
                size += 1 + size(part);
            }
        }
        return size;
    }
}
