package dev.earshot.log.history;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the operations of one key tell about each other before any search, so that it can leave dead ends early. */
final class SearchPruning {
    private record Shape(
            Call call, Outcome outcome, @Nullable String result) {}

    private final List<Operation> operations;
    private final Call[] calls;
    private final int[] shapes;

    /** On a key that is only appended to, the first read from each position on. Otherwise null throughout. */
    private final @Nullable Operation[] nextRead;

    /** On a register, the last operation that sees each value that is written only once. */
    private final Map<String, Integer> lastWitness = new HashMap<>();

    /** Looks at operations that are in the order of their invocations. */
    SearchPruning(List<Operation> operations) {
        this.operations = operations;
        calls = operations.stream().map(Operation::call).toArray(Call[]::new);
        nextRead = new Operation[calls.length + 1];
        if (hasOnly(Call.Kind.READ, Call.Kind.APPEND)) {
            for (int i = calls.length - 1; i >= 0; i--) {
                nextRead[i] = calls[i].kind() == Call.Kind.READ ? operations.get(i) : nextRead[i + 1];
            }
        } else if (hasOnly(Call.Kind.READ, Call.Kind.WRITE, Call.Kind.COMPARE_AND_SET)) {
            studyRegister();
        }
        shapes = new int[calls.length];
        Map<Shape, Integer> numbers = new HashMap<>();
        for (int i = 0; i < calls.length; i++) {
            Shape shape = new Shape(
                    calls[i], operations.get(i).outcome(), operations.get(i).result());
            numbers.putIfAbsent(shape, i);
            shapes[i] = numbers.get(shape);
        }
    }

    private boolean hasOnly(Call.Kind... kinds) {
        List<Call.Kind> allowed = List.of(kinds);
        return operations.stream().allMatch(each -> allowed.contains(each.call().kind()));
    }

    private void studyRegister() {
        Set<String> mentioned = new HashSet<>();
        Map<String, Integer> writers = new HashMap<>();
        for (int i = 0; i < calls.length; i++) {
            mentioned.add(calls[i].expected());
            mentioned.add(seenBy(i));
            lastWitness.put(seenBy(i), i);
            writers.merge(calls[i].argument(), 1, Integer::sum);
        }
        lastWitness.keySet().removeIf(value -> value == null || writers.getOrDefault(value, 0) > 1);
        String unseen = "(unseen)";
        while (mentioned.contains(unseen)) {
            unseen += "'";
        }
        for (int i = 0; i < calls.length; i++) {
            if (calls[i].argument() != null && !mentioned.contains(calls[i].argument())) {
                calls[i] = new Call(calls[i].kind(), calls[i].key(), calls[i].expected(), unseen);
            }
        }
    }

    private @Nullable String seenBy(int number) {
        String result = operations.get(number).result();
        return calls[number].kind() == Call.Kind.READ ? result : "1".equals(result) ? calls[number].expected() : null;
    }

    /** The call of an operation. Values that nobody tells apart are one value here. */
    Call call(int number) {
        return calls[number];
    }

    /** Whether two operations differ only in their times. */
    boolean areTwins(int one, int other) {
        return shapes[one] == shapes[other];
    }

    /**
     * An operation that can never be linearized if the value changes in this way.
     *
     * @param open with all from {@code next} on, the operations that are left afterwards
     */
    @Nullable
    Operation victim(@Nullable String from, @Nullable String to, int[] open, int next) {
        if (Objects.equals(from, to)) {
            return null;
        }
        Integer witness = lastWitness.get(from);
        for (int each : open) {
            if (witness != null
                    ? from.equals(seenBy(each))
                    : nextRead[0] != null && outgrows(to, operations.get(each))) {
                return operations.get(each);
            }
        }
        if (witness != null && witness >= next) {
            return operations.get(witness);
        }
        return nextRead[next] != null && outgrows(to, nextRead[next]) ? nextRead[next] : null;
    }

    private static boolean outgrows(String value, Operation later) {
        return later.call().kind() == Call.Kind.READ
                && (later.result() == null || !later.result().startsWith(value));
    }
}
