package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.Arrays;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * Reduces phase numbers to finitely many. Early timestamps stay, recent ones keep their age, and those between are
 * replaced by their ranks. The state moves to a fixed phase that leaves room for all ranks, one for each remainder of
 * the period.
 *
 * <p>The relation shows that the algorithm cannot tell the difference, and {@code ClockTrial} also tests it. One per
 * thread.
 *
 * @param <P> the process
 */
public final class PhaseClocks<P extends RoundProcess<?, ?>> {
    private final int n;
    private final StateLayout layout;
    private final int perPhase;
    private final RoundOrder order;
    private final LocalStates locals;
    private final TimestampAbstraction clocks;
    private final int canonical;
    /** By local state; null where they are not known. */
    private int[][] timestamps = new int[64][];

    private final int[] values;
    private final int[] key;
    private final MovedLocals moves;
    private final MovedLocals disguises;

    /** Thrown where a field holds what cannot be the number of a phase. */
    public static final class NotAClock extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public NotAClock() {
            super(null, null, false, false);
        }
    }

    public PhaseClocks(SearchSpace<P> plan, TimestampAbstraction clocks) {
        this.n = plan.setup().n();
        this.layout = plan.layout();
        this.perPhase = plan.rounds().perPhase();
        this.order = plan.rounds().order();
        this.locals = plan.locals();
        this.clocks = clocks;
        this.canonical = clocks.canonical(n);
        this.values = new int[canonical - clocks.recent() - clocks.early()];
        this.key = new int[values.length + 1];
        this.moves = new MovedLocals(layout, key.length);
        this.disguises = new MovedLocals(layout, 1);
    }

    /** Moves a state to its fixed phase. */
    public void normalise(int[] state) {
        int round = state[StateLayout.ROUND];
        int now = order.phase(round);
        if (now < clocks.firstMerged()) {
            return;
        }
        int distinct = sortOld(state, now);
        int phase = canonical + Math.floorMod(now - canonical, clocks.period());
        if (now == phase && (distinct == 0 || values[distinct - 1] == clocks.early() + distinct)) {
            return;
        }
        Arrays.fill(key, 0);
        key[0] = now;
        for (int i = 0; i < distinct; i++) {
            key[i + 1] = values[i] - clocks.early();
        }
        moves.move(state, key, local -> moved(now, phase, local, distinct));
        state[StateLayout.ROUND] = order.round(phase, order.place(round));
    }

    /** Sorts the distinct timestamps that are neither early nor recent into {@link #values}, and counts them. */
    private int sortOld(int[] state, int now) {
        int count = 0;
        int distinct = 0;
        for (int p = 0; p < n; p++) {
            for (int value : timestamps(state[layout.locals() + p])) {
                boolean isOld = value <= now - clocks.recent();
                if (value > now + clocks.ahead() || (isOld && count++ == values.length)) {
                    throw new NotAClock();
                }
                if (isOld) {
                    distinct = insert(value, distinct);
                }
            }
        }
        return distinct;
    }

    /** Adds a timestamp to the first so many {@link #values}, unless it is among them; gives their new number. */
    private int insert(int value, int distinct) {
        int at = distinct;
        while (at > 0 && values[at - 1] > value) {
            at--;
        }
        if (at > 0 && values[at - 1] == value) {
            return distinct;
        }
        for (int i = distinct; i > at; i--) {
            values[i] = values[i - 1];
        }
        values[at] = value;
        return distinct + 1;
    }

    /** The phases in a local state that can move. */
    private int[] timestamps(int local) {
        if (local >= timestamps.length) {
            timestamps = Arrays.copyOf(timestamps, 2 * local);
        }
        if (timestamps[local] == null) {
            IntStream.Builder found = IntStream.builder();
            changed(local, value -> {
                found.add((int) value);
                return value;
            });
            timestamps[local] = found.build().toArray();
        }
        return timestamps[local];
    }

    private Object[] changed(int local, LongUnaryOperator change) {
        try {
            return clocks.moved(
                    locals.values(local),
                    value -> value <= clocks.early() || value >= Limits.ROUNDS / perPhase
                            ? value
                            : change.applyAsLong(value));
        } catch (RuntimeException e) {
            // the constructor of a record rejects the number
            throw new NotAClock();
        }
    }

    /** Whether the state stands for others. */
    public boolean isMerged(int[] state) {
        return order.phase(state[StateLayout.ROUND]) >= clocks.firstMerged();
    }

    /**
     * A state of a much later phase that this one represents.
     *
     * @param state one of a fixed phase
     */
    public int[] disguised(int[] state) {
        int now = order.phase(state[StateLayout.ROUND]);
        int shift = (now + 3) * clocks.period();
        int[] disguised = state.clone();
        disguises.move(
                disguised,
                new int[] {now},
                local -> locals.id(
                        changed(local, value -> value > now - clocks.recent() ? value + shift : 2 * value + 1)));
        disguised[StateLayout.ROUND] += shift * perPhase;
        return disguised;
    }

    private int moved(int now, int phase, int local, int distinct) {
        return locals.id(changed(
                local,
                value -> value > now - clocks.recent()
                        ? value - now + phase
                        : clocks.early() + 1 + Arrays.binarySearch(values, 0, distinct, (int) value)));
    }
}
