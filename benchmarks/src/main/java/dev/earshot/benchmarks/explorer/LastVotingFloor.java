package dev.earshot.benchmarks.explorer;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/**
 * Checks agreement, validity and irrevocability of LastVoting with two values, for all heard-of sets, coordinators and
 * phases. It knows the algorithm, and makes the explorer's reductions by hand: processes and values are symmetric, a vote
 * counts only while it can be read, only the decided value is kept, and timestamps are ranks after the first phase.
 */
public final class LastVotingFloor {
    private static final int COLLECT = 0;
    private static final int PROPOSE = 1;
    private static final int ACKNOWLEDGE = 2;
    private static final int DECIDE = 3;
    /** The rank of the timestamp of the current phase. */
    private static final int CURRENT = 15;

    private static final int BITS_OF_PROCESS = 5;
    private static final int MOST_PROCESSES = 10;

    private final int n;
    private final boolean ignoresTimestamps;
    private final Set<Long> seen = new HashSet<>();
    private final Queue<State> open = new ArrayDeque<>();
    private boolean isRefuted;

    /** A set of values is a number with a bit for each. Process 0 coordinates. */
    private static final class State {
        int round;
        boolean isFirstPhase;
        int inputs;
        int vote;
        boolean isReady;
        int decided;
        /** By process, twice the rank of its timestamp, plus its value. */
        final int[] held;

        State(int[] held) {
            this.held = held;
        }

        State next() {
            State next = new State(held.clone());
            next.round = (round + 1) % (DECIDE + 1);
            next.isFirstPhase = isFirstPhase && round != DECIDE;
            next.inputs = inputs;
            next.vote = round == DECIDE ? 0 : vote;
            next.isReady = isReady && round != DECIDE;
            next.decided = decided;
            return next;
        }
    }

    /**
     * Searches all runs of n processes, {@code 1 <= n <= 10}.
     *
     * @param ignoresTimestamps whether the coordinator takes any value that it hears of, which is wrong
     */
    public LastVotingFloor(int n, boolean ignoresTimestamps) {
        if (n < 1 || n > MOST_PROCESSES) {
            throw new IllegalArgumentException(
                    "n = " + n + "; a state has room for 1 to " + MOST_PROCESSES + " processes");
        }
        this.n = n;
        this.ignoresTimestamps = ignoresTimestamps;
        for (int ones = 0; ones < 1 << n; ones++) {
            State initial = new State(new int[n]);
            initial.isFirstPhase = true;
            for (int p = 0; p < n; p++) {
                initial.held[p] = (ones >> p) & 1;
                initial.inputs |= 1 << initial.held[p];
            }
            add(initial);
        }
        while (!open.isEmpty() && !isRefuted) {
            expand(open.remove());
        }
    }

    /** Prints the result for the number of processes that is given. */
    public static void main(String[] arguments) {
        LastVotingFloor floor = new LastVotingFloor(Integer.parseInt(arguments[0]), false);
        System.out.println((floor.isRefuted() ? "refuted" : "holds") + " states=" + floor.states());
    }

    /** Whether a claim is false. */
    public boolean isRefuted() {
        return isRefuted;
    }

    /** The number of states that were stored. */
    public int states() {
        return seen.size();
    }

    private void expand(State state) {
        switch (state.round) {
            case COLLECT -> collect(state);
            case PROPOSE -> propose(state.next(), state.vote == 0 ? n : 0);
            case ACKNOWLEDGE -> acknowledge(state);
            default -> decide(state);
        }
    }

    private void collect(State state) {
        add(state.next());
        for (int candidate : state.held) {
            int notNewer = 0;
            for (int other : state.held) {
                notNewer += other / 2 <= candidate / 2 ? 1 : 0;
            }
            if (2 * notNewer > n || ignoresTimestamps) {
                State next = state.next();
                next.vote = 1 << (candidate % 2);
                add(next);
            }
        }
    }

    /** Each process from p on adopts the vote, or does not hear of it. */
    private void propose(State next, int p) {
        if (p == n) {
            add(next);
            return;
        }
        propose(next, p + 1);
        int before = next.held[p];
        next.held[p] = 2 * CURRENT + next.vote / 2;
        propose(next, p + 1);
        next.held[p] = before;
    }

    private void acknowledge(State state) {
        State failed = state.next();
        failed.vote = 0;
        add(failed);
        int acknowledged = 0;
        for (int held : state.held) {
            acknowledged += held / 2 == CURRENT ? 1 : 0;
        }
        if (2 * acknowledged > n) {
            State ready = state.next();
            ready.isReady = true;
            add(ready);
        }
    }

    private void decide(State state) {
        for (int coordinator = 0; coordinator < n; coordinator++) {
            State next = state.next();
            next.held[0] = state.held[coordinator];
            next.held[coordinator] = state.held[0];
            add(next);
            if (state.isReady) {
                next.decided |= state.vote;
                isRefuted |= Integer.bitCount(next.decided) > 1 || (next.decided & ~state.inputs) != 0;
                add(next);
            }
        }
    }

    private void add(State state) {
        State ranked = ranked(state, false);
        if (seen.add(Math.min(key(ranked), key(ranked(state, true))))) {
            open.add(ranked);
        }
    }

    /** A copy with the ranks of its timestamps, and the processes after the coordinator sorted. */
    private State ranked(State state, boolean swapsValues) {
        int used = 0;
        for (int held : state.held) {
            used |= 1 << (held / 2);
        }
        State ranked = new State(new int[n]);
        for (int p = 0; p < n; p++) {
            int stamp = state.held[p] / 2;
            int rank =
                    stamp == CURRENT && state.round != COLLECT ? CURRENT : Integer.bitCount(used & ((1 << stamp) - 1));
            ranked.held[p] = 2 * rank + ((state.held[p] % 2) ^ (swapsValues ? 1 : 0));
        }
        Arrays.sort(ranked.held, 1, n);
        ranked.round = state.round;
        ranked.isFirstPhase = state.isFirstPhase;
        ranked.isReady = state.isReady;
        ranked.inputs = swapsValues ? swapped(state.inputs) : state.inputs;
        ranked.vote = swapsValues ? swapped(state.vote) : state.vote;
        ranked.decided = swapsValues ? swapped(state.decided) : state.decided;
        return ranked;
    }

    private static int swapped(int values) {
        return values / 2 + 2 * (values % 2);
    }

    private static long key(State state) {
        long key = state.round;
        key = 2 * key + (state.isFirstPhase ? 1 : 0);
        key = 2 * key + (state.isReady ? 1 : 0);
        key = 4 * key + state.inputs;
        key = 4 * key + state.vote;
        key = 4 * key + state.decided;
        for (int held : state.held) {
            key = (key << BITS_OF_PROCESS) | held;
        }
        return key;
    }
}
