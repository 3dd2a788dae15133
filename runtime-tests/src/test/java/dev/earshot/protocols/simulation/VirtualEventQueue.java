package dev.earshot.protocols.simulation;

import java.util.PriorityQueue;

/** Virtual time in nanoseconds, and the events that wait for it. Events of one time run in the order of their making. */
final class VirtualEventQueue {
    static final long MICROSECOND = 1_000;
    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000_000_000;

    private record Event(long time, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return time != other.time ? Long.compare(time, other.time) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>(64);
    private long now;
    private long made;

    long now() {
        return now;
    }

    /** A time in the past stands for now. */
    void at(long time, Runnable action) {
        events.add(new Event(Math.max(now, time), made++, action));
    }

    void after(long nanos, Runnable action) {
        at(now + nanos, action);
    }

    /** Runs the next event, unless there is none up to this time. */
    boolean step(long limit) {
        if (events.isEmpty() || events.peek().time() > limit) {
            return false;
        }
        Event next = events.poll();
        now = next.time();
        next.action().run();
        return true;
    }
}
