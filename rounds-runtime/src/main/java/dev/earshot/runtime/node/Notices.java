package dev.earshot.runtime.node;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Sends a member's notices to its operator. It is thread-safe. */
final class Notices {
    private static final int MOST_A_MINUTE = 20;
    private static final int LONGEST = 600;

    private final int self;
    private final Consumer<String> reader;
    private final Consumer<String> warnings;
    private final Set<String> recent = new HashSet<>();
    private final AtomicLong refused = new AtomicLong();
    private final LongSupplier clock;
    private long since;

    Notices(int self, Consumer<String> reader, Consumer<String> warnings, LongSupplier clock) {
        this.self = self;
        this.reader = reader;
        this.warnings = warnings;
        this.clock = clock;
        this.since = clock.getAsLong();
    }

    /** Tells a sentence whose subject is the process. */
    synchronized void say(String what) {
        reader.accept("p" + self + " " + what);
    }

    /** The same for something that has gone wrong. */
    synchronized void warn(String what) {
        warnings.accept("p" + self + " " + what);
    }

    /** Says a sentence that strangers can cause or word. It limits the rate and cuts the text to one short line. */
    synchronized void complain(String what) {
        if (clock.getAsLong() - since > TimeUnit.MINUTES.toNanos(1)) {
            since = clock.getAsLong();
            recent.clear();
        }
        String line = what.substring(0, Math.min(LONGEST, what.length()));
        if (recent.size() < MOST_A_MINUTE && recent.add(line)) {
            warn(line.replaceAll("\\p{Cntrl}", "?"));
        }
    }

    /** Counts a malformed frame or request, and complains of it. */
    void refuse(String what) {
        refused.incrementAndGet();
        complain("refuses " + what);
    }

    long refused() {
        return refused.get();
    }
}
