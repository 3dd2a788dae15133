package dev.earshot.log.net;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/** Passes on each line once in ten minutes, and at most 256 in that time, since refused peers retry. Thread-safe. */
public final class NoticeThrottle implements Consumer<String> {
    private static final long PERIOD = Duration.ofMinutes(10).toNanos();
    private static final int MOST = 256;
    private static final int LONGEST = 1000;

    private final Consumer<String> to;
    private final Set<String> said = new HashSet<>();
    private long since = System.nanoTime();

    /** Lines for this consumer. */
    public NoticeThrottle(Consumer<String> to) {
        this.to = to;
    }

    @Override
    public synchronized void accept(String line) {
        if (System.nanoTime() - since > PERIOD) {
            since = System.nanoTime();
            said.clear();
        }
        String shown = shown(line);
        if (said.size() < MOST && said.add(shown)) {
            to.accept(shown);
        }
    }

    /** A text that a peer has a part in, on one line of bounded length. */
    static String shown(String text) {
        return (text.length() > LONGEST ? text.substring(0, LONGEST) + "..." : text).replaceAll("\\p{Cc}", "?");
    }
}
