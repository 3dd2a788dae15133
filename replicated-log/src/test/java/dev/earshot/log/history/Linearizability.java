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
 * Gong, with Lowe's memoisation of the states that it has visited.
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
    /** On a key that is only appended to, the first read from each position on. Otherwise null throughout. */
    private final @Nullable Operation[] nextRead;

    private final Set<State> seen = new HashSet<>();
    private final ArrayDeque<State> stack = new ArrayDeque<>();

    private Linearizability(List<Operation> operations) {
        this.operations = operations;
        operations.sort(Comparator.comparingLong(Operation::invoked));
        nextRead = new Operation[operations.size() + 1];
        if (operations.stream().allMatch(each -> isRead(each) || each.call().kind() == Call.Kind.APPEND)) {
            for (int i = operations.size() - 1; i >= 0; i--) {
                nextRead[i] = isRead(operations.get(i)) ? operations.get(i) : nextRead[i + 1];
            }
        }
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
        Call.Effect effect = operation.call().on(state.value);
        boolean unknown = operation.outcome() == Outcome.UNKNOWN;
        if (unknown
                ? Objects.equals(effect.value(), state.value) || hasOlderTwin(state, position)
                : !Objects.equals(effect.result(), operation.result())) {
            return false;
        }
        // An unknown operation that is overwritten at once might as well not have happened.
        if ((state.unobserved && operation.call().kind() == Call.Kind.WRITE) || outgrowsRead(state, effect.value())) {
            return false;
        }
        int[] open = Arrays.copyOf(state.open, state.open.length - 1);
        System.arraycopy(state.open, position + 1, open, position, open.length - position);
        visit(state.next, open, effect.value(), unknown);
        return true;
    }

    /** Equal calls with unknown outcomes are interchangeable once both are invoked. */
    private boolean hasOlderTwin(State state, int position) {
        Call call = operations.get(state.open[position]).call();
        for (int i = 0; i < position; i++) {
            Operation older = operations.get(state.open[i]);
            if (older.outcome() == Outcome.UNKNOWN && older.call().equals(call)) {
                return true;
            }
        }
        return false;
    }

    /** On a key that is only appended to, a value is a prefix of all that are read later. */
    private boolean outgrowsRead(State state, @Nullable String value) {
        if (nextRead[0] == null || value == null) {
            return false;
        }
        for (int each : state.open) {
            if (isRead(operations.get(each)) && !hasPrefix(operations.get(each), value)) {
                return true;
            }
        }
        return nextRead[state.next] != null && !hasPrefix(nextRead[state.next], value);
    }

    private static boolean hasPrefix(Operation read, String prefix) {
        return read.result() != null && read.result().startsWith(prefix);
    }

    private static boolean isRead(Operation operation) {
        return operation.call().kind() == Call.Kind.READ;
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
        for (int each : furthest.open) {
            Operation operation = operations.get(each);
            text.append(due(operation) == due ? "\n* " : "\n  ").append(operation);
        }
        if (nextRead[furthest.next] != null) {
            text.append("\nThe next read is that of ").append(nextRead[furthest.next]);
        }
        return text.toString();
    }
}
