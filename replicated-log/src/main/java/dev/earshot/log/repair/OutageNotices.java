package dev.earshot.log.repair;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Tells the operator what a member lacks, and when it has that again.
 *
 * <p>The members of a healthy group start one after another, so each lacks the others at first. In its first seconds a
 * member therefore holds these lines back. It then says only what it still lacks.
 */
public final class OutageNotices {
    /** In nanoseconds. JVMs that are started together differ by less, whatever the timeout is. */
    public static final long START = 5_000_000_000L;

    private final Consumer<String> operator;
    private final long startedAt;
    private final Map<Object, String> held = new LinkedHashMap<>();
    private boolean isStarting = true;

    /** Those of a member that starts now. */
    public OutageNotices(Consumer<String> operator, long now) {
        this.operator = operator;
        startedAt = now;
    }

    /** An outage of the subject begins, or has a new cause. */
    public void began(Object subject, String line) {
        if (isStarting) {
            held.put(subject, line);
        } else {
            operator.accept(line);
        }
    }

    /** It ends. The line is said unless the operator was never told of the outage. */
    public void ended(Object subject, String line) {
        if (isStarting) {
            forget(subject);
        } else {
            operator.accept(line);
        }
    }

    /** It ends without a line. */
    public void forget(Object subject) {
        held.remove(subject);
    }

    /** Ends the start when that is due. */
    public void tick(long now) {
        if (isStarting && now - startedAt >= START) {
            isStarting = false;
            held.values().forEach(operator);
            held.clear();
        }
    }
}
