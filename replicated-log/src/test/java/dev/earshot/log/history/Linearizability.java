package dev.earshot.log.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a history is linearizable, key by key, with all keys missing at first. This is the search of Wing and
 * Gong, with Lowe's memoisation of the states that it has visited. End a history with a read of each key: it shows what
 * was lost, and without it the orders of unknown appends are too many to try.
 */
public final class Linearizability {
    private static final int MOST_STATES = 2_000_000;

    /**
     * A point of the search. The operations before {@code next} that are not open are linearized. Any open one may come
     * next, since none of them has completed before another was invoked.
     *
     * @param unobserved whether the last operation had an unknown outcome
     */
    @SuppressWarnings("ArrayRecordComponent")
    private record State(int next, int[] open, @Nullable String value, boolean unobserved) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof State state
                    && next == state.next
                    && unobserved == state.unobserved
                    && Arrays.equals(open, state.open)
                    && Objects.equals(value, state.value);
        }

        @Override
        public int hashCode() {
            return 31 * (31 * next + Arrays.hashCode(open)) + Objects.hashCode(value);
        }
    }

    private final List<Operation> operations;
    private final SearchPruning foresight;
    private final Set<State> seen = new HashSet<>();
    private final ArrayDeque<State> stack = new ArrayDeque<>();

    private Linearizability(List<Operation> operations) {
        this.operations = operations;
        operations.sort(Comparator.comparingLong(Operation::invoked));
        foresight = new SearchPruning(operations);
    }

    /**
     * Explains why the history is not linearizable, if it is not.
     *
     * @throws IllegalStateException if a key has too many concurrent or unknown operations to decide
     */
    public static Optional<String> violation(List<Operation> history) {
        Map<String, List<Operation>> byKey = new TreeMap<>();
        for (Operation operation : history) {
            boolean mayWrite =
                    operation.outcome() == Outcome.UNKNOWN && operation.call().kind() != Call.Kind.READ;
            if (operation.outcome() == Outcome.OK || mayWrite) {
                byKey.computeIfAbsent(operation.call().key(), key -> new ArrayList<>())
                        .add(operation);
            }
        }
        for (List<Operation> operations : byKey.values()) {
            Optional<String> violation = new Linearizability(operations).search();
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }

    private Optional<String> search() {
        visit(0, new int[0], null, false);
        State furthest = stack.getFirst();
        while (!stack.isEmpty()) {
            State state = stack.pop();
            long due = due(state.open);
            if (due == Long.MAX_VALUE) {
                return Optional.empty();
            }
            if (due > due(furthest.open)) {
                furthest = state;
            }
            if (seen.size() > MOST_STATES) {
                throw new IllegalStateException("undecided after " + MOST_STATES + " states; use more keys, or fewer"
                        + " concurrent calls. So far, " + explain(furthest));
            }
            expand(state);
        }
        return Optional.of(explain(furthest));
    }

    private void expand(State state) {
        for (int i = 0; i < state.open.length; i++) {
            Operation operation = operations.get(state.open[i]);
            // Nothing is lost by taking an operation that cannot write as early as possible.
            if (onlyReads(operation) && take(state, i)) {
                return;
            }
        }
        // The stack is last in, first out: known operations are tried before unknown ones, and old before new.
        for (Outcome outcome : List.of(Outcome.UNKNOWN, Outcome.OK)) {
            for (int i = state.open.length - 1; i >= 0; i--) {
                if (operations.get(state.open[i]).outcome() == outcome) {
                    take(state, i);
                }
            }
        }
    }

    private static boolean onlyReads(Operation operation) {
        Call.Kind kind = operation.call().kind();
        return operation.outcome() == Outcome.OK
                && (kind == Call.Kind.READ || (kind == Call.Kind.COMPARE_AND_SET && "0".equals(operation.result())));
    }

    /** Linearizes an open operation, if that is legal and not pointless. */
    private boolean take(State state, int position) {
        Operation operation = operations.get(state.open[position]);
        boolean unknown = operation.outcome() == Outcome.UNKNOWN;
        // An unknown operation that is overwritten at once might as well not have happened.
        if (state.unobserved && operation.call().kind() == Call.Kind.WRITE) {
            return false;
        }
        Call.Effect effect = foresight.call(state.open[position]).on(state.value);
        boolean fits = unknown
                ? !Objects.equals(effect.value(), state.value)
                : Objects.equals(effect.result(), operation.result());
        if (!fits || hasMoreUrgentTwin(state, position)) {
            return false;
        }
        int[] open = without(state.open, position);
        if (foresight.victim(state.value, effect.value(), open, state.next) != null) {
            return false;
        }
        visit(state.next, open, effect.value(), unknown);
        return true;
    }

    private static int[] without(int[] all, int position) {
        int[] rest = Arrays.copyOf(all, all.length - 1);
        System.arraycopy(all, position + 1, rest, position, rest.length - position);
        return rest;
    }

    /** Twins are interchangeable once both are invoked, so the one that is due first may as well go first. */
    private boolean hasMoreUrgentTwin(State state, int position) {
        int own = state.open[position];
        for (int other : state.open) {
            if (foresight.areTwins(own, other)) {
                int order = Long.compare(due(operations.get(other)), due(operations.get(own)));
                if (order < 0 || (order == 0 && other < own)) {
                    return true;
                }
            }
        }
        return false;
    }

    private void visit(int from, int[] remaining, @Nullable String value, boolean unobserved) {
        long due = due(remaining);
        int next = from;
        while (next < operations.size() && operations.get(next).invoked() <= due) {
            due = Math.min(due, due(operations.get(next++)));
        }
        int[] open = Arrays.copyOf(remaining, remaining.length + next - from);
        for (int i = from; i < next; i++) {
            open[remaining.length + i - from] = i;
        }
        State state = new State(next, open, value, unobserved);
        if (seen.add(state)) {
            stack.push(state);
        }
    }

    /** The time by which one of these operations must have taken effect. */
    private long due(int[] open) {
        long due = Long.MAX_VALUE;
        for (int each : open) {
            due = Math.min(due, due(operations.get(each)));
        }
        return due;
    }

    private static long due(Operation operation) {
        return operation.outcome() == Outcome.OK ? operation.completed() : Long.MAX_VALUE;
    }

    private String explain(State furthest) {
        long due = due(furthest.open);
        StringBuilder text = new StringBuilder("no order of the operations on "
                + operations.get(0).call().key() + " gets past time " + due + ". The furthest leaves the value "
                + furthest.value + ", and these:");
        for (int i = 0; i < furthest.open.length; i++) {
            Operation operation = operations.get(furthest.open[i]);
            text.append(due(operation) == due ? "\n* " : "\n  ").append(operation);
            String after = operation.call().on(furthest.value).value();
            Operation victim = foresight.victim(furthest.value, after, without(furthest.open, i), furthest.next);
            if (victim != null) {
                text.append(", which would rule out ").append(victim);
            }
        }
        return text.toString();
    }
}
