package dev.earshot.log.history;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes a history as Jepsen's {@code history.edn}: one map a line, whose value is the pair of key and value that
 * {@code jepsen.independent} uses. A compare-and-set that did not match is a {@code :fail}, as Knossos expects.
 */
public final class JepsenFormat {
    private record Event(long time, int operation, boolean invokes) {}

    private JepsenFormat() {}

    /**
     * Writes the history. A process of Jepsen has one call at a time, and none after an unknown outcome, so a client may
     * appear as several processes.
     */
    public static void write(List<Operation> history, Appendable out) throws IOException {
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            events.add(new Event(history.get(i).invoked(), i, true));
            if (history.get(i).completed() != Long.MAX_VALUE) {
                events.add(new Event(history.get(i).completed(), i, false));
            }
        }
        events.sort(Comparator.comparingLong(Event::time).thenComparing(event -> !event.invokes()));
        Map<Integer, ArrayDeque<Integer>> idle = new HashMap<>();
        int[] processOf = new int[history.size()];
        int processes = 0;
        int index = 0;
        for (Event event : events) {
            Operation operation = history.get(event.operation());
            ArrayDeque<Integer> free = idle.computeIfAbsent(operation.client(), client -> new ArrayDeque<>());
            if (event.invokes()) {
                processOf[event.operation()] = free.isEmpty() ? processes++ : free.pop();
            } else if (operation.outcome() != Outcome.UNKNOWN) {
                free.push(processOf[event.operation()]);
            }
            out.append("{:index " + index++ + ", :time " + event.time() + ", :process " + processOf[event.operation()]
                    + ", :type " + (event.invokes() ? ":invoke" : type(operation)) + ", "
                    + call(operation, !event.invokes() && operation.outcome() == Outcome.OK) + "}\n");
        }
    }

    private static String type(Operation operation) {
        boolean mismatch = operation.call().kind() == Call.Kind.COMPARE_AND_SET && "0".equals(operation.result());
        return switch (operation.outcome()) {
            case OK -> mismatch ? ":fail" : ":ok";
            case FAIL -> ":fail";
            case UNKNOWN -> ":info";
        };
    }

    private static String call(Operation operation, boolean returned) {
        Call call = operation.call();
        String key = ", :value [" + string(call.key()) + " ";
        String result = returned ? ", :result " + (operation.result() == null ? "nil" : operation.result()) : "";
        return switch (call.kind()) {
            case READ -> ":f :read" + key + string(returned ? operation.result() : null) + "]";
            case WRITE -> ":f :write" + key + string(call.argument()) + "]";
            case COMPARE_AND_SET ->
                ":f :cas" + key + "[" + string(call.expected()) + " " + string(call.argument()) + "]]";
            case INCREMENT -> ":f :add" + key + call.argument() + "]" + result;
            case APPEND -> ":f :append" + key + string(call.argument()) + "]" + result;
        };
    }

    private static String string(@Nullable String text) {
        if (text == null) {
            return "nil";
        }
        return '"'
                + text.replace("\\", "\\\\")
                        .replace("\"", "\\\"")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                + '"';
    }
}
