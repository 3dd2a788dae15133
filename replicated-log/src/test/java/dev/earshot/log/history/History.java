package dev.earshot.log.history;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Records operations as they happen, from any threads. No two events get the same time. */
public final class History {
    private final LongSupplier clock;
    private final List<Operation> operations = new ArrayList<>();
    private long last = -1;

    /** A history whose times are nanoseconds since its creation. */
    public History() {
        long origin = System.nanoTime();
        this.clock = () -> System.nanoTime() - origin;
    }

    /** A history whose times come from this clock, which is not negative. */
    public History(LongSupplier clock) {
        this.clock = clock;
    }

    /** Records that the call is about to be sent, and returns its number. It is unknown until it is completed. */
    public synchronized int invoke(int client, Call call) {
        operations.add(new Operation(client, call, tick(), Long.MAX_VALUE, Outcome.UNKNOWN, null));
        return operations.size() - 1;
    }

    /** The call of this number returned this result. */
    public void ok(int number, @Nullable String result) {
        complete(number, Outcome.OK, result);
    }

    /** The call of this number certainly took no effect. */
    public void fail(int number) {
        complete(number, Outcome.FAIL, null);
    }

    /** The client has given up on the call of this number. */
    public void unknown(int number) {
        complete(number, Outcome.UNKNOWN, null);
    }

    /** The operations so far, in the order of their invocations. */
    public synchronized List<Operation> operations() {
        return List.copyOf(operations);
    }

    private synchronized void complete(int number, Outcome outcome, @Nullable String result) {
        Operation open = operations.get(number);
        if (open.completed() != Long.MAX_VALUE) {
            throw new IllegalStateException("completed twice: " + open);
        }
        operations.set(number, new Operation(open.client(), open.call(), open.invoked(), tick(), outcome, result));
    }

    private long tick() {
        last = Math.max(last + 1, clock.getAsLong());
        return last;
    }
}
