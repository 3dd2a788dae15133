package dev.earshot.log.simulation;

import java.util.PriorityQueue;

/** Virtual time, in nanoseconds from 0. Actions of the same time run in the order in which they were scheduled. */
final class Timeline {
    private record Action(long time, long order, Runnable body) implements Comparable<Action> {
        @Override
        public int compareTo(Action other) {
            return time != other.time ? Long.compare(time, other.time) : Long.compare(order, other.order);
        }
    }

    private final PriorityQueue<Action> actions = new PriorityQueue<>();
    private long now;
    private long scheduled;

    long now() {
        return now;
    }

    void after(long delay, Runnable body) {
        actions.add(new Action(now + Math.max(0, delay), scheduled++, body));
    }

    boolean isDueWithin(long delay) {
        return !actions.isEmpty() && actions.peek().time <= now + delay;
    }

    /** Runs the next action if it is due by this time. Otherwise moves on to that time, and returns false. */
    boolean advance(long limit) {
        if (actions.isEmpty() || actions.peek().time > limit) {
            now = limit;
            return false;
        }
        Action next = actions.remove();
        now = next.time;
        next.body.run();
        return true;
    }
}
