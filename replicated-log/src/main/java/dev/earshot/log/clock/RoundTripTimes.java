package dev.earshot.log.clock;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/** How long the other members take to answer an echo, in milliseconds. No answer waits for a disk. */
public final class RoundTripTimes {
    /** The shortest of so many echoes counts, since a single one may have met a pause or a large frame. */
    private static final int ECHOES = 3;

    private final Map<String, Deque<Long>> latest = new HashMap<>();

    RoundTripTimes() {}

    void add(String member, long millis) {
        Deque<Long> times = latest.computeIfAbsent(member, it -> new ArrayDeque<>());
        times.addLast(Math.max(0, millis));
        if (times.size() > ECHOES) {
            times.removeFirst();
        }
    }

    /** The round trip to the member; empty until it has answered an echo. */
    public OptionalLong to(String member) {
        Deque<Long> times = latest.get(member);
        return times == null ? OptionalLong.empty() : OptionalLong.of(Collections.min(times));
    }
}
