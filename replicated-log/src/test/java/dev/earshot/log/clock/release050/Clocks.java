package dev.earshot.log.clock.release050;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The wall clocks of a host and of the members whose frames it gets. All times are milliseconds. */
public final class Clocks {
    /** The reading of a member whose frames have none, as before version 2 of the wire. */
    static final long UNTOLD = 0;
    /** A clock that differs by more than this is wrong, since frames are seldom so late. */
    static final long FAR = 5000;

    private static final long MILLI = 1_000_000;

    private final String name;
    private final LongSupplier nanos;
    private final LongSupplier millis;
    private final Consumer<String> notices;
    private final long longestGap;
    /** Null for a member that was heard, but tells no time. */
    private final Map<String, @Nullable WallClock> others = new HashMap<>();

    private WallClock own;
    private long monotonic;
    private long steadyNanos;

    /** Those of a host that calls {@link #readOwn} several times in each timeout, which is in nanoseconds. */
    public Clocks(String name, LongSupplier nanos, LongSupplier millis, Consumer<String> notices, long timeout) {
        this.name = name;
        this.nanos = nanos;
        this.millis = millis;
        this.notices = notices;
        longestGap = timeout + FAR * MILLI;
        monotonic = nanos.getAsLong();
        own = new WallClock(millis.getAsLong(), 0);
    }

    /** The monotonic clock, less its long gaps: a pause cannot be told from a jump, so the others are heard anew. */
    long steady() {
        long gap = nanos.getAsLong() - monotonic;
        monotonic += gap;
        if (gap < 0 || gap > longestGap) {
            others.clear();
            own = new WallClock(millis.getAsLong(), steadyNanos / MILLI);
        } else {
            steadyNanos += gap;
        }
        return steadyNanos / MILLI;
    }

    /** Reads this member's wall clock, and returns the steady one. */
    public long readOwn() {
        long now = steady();
        if (own.read(millis.getAsLong(), now)) {
            // after a suspend, all other clocks will seem to jump too
            for (WallClock other : others.values()) {
                if (other != null) {
                    other.expectRise(now);
                }
            }
        }
        return now;
    }

    /** Takes the time in a member's frame. */
    public void heard(String member, long reading) {
        long now = steady();
        WallClock clock = others.get(member);
        if (reading == UNTOLD) {
            others.put(member, null);
        } else if (clock == null) {
            clock = new WallClock(reading, now);
            // the first frames may have waited while this member started
            clock.expectRise(now);
            others.put(member, clock);
        } else {
            clock.read(reading, now);
            report(member, clock, now);
        }
    }

    private void report(String member, WallClock clock, long now) {
        long ahead = clock.at(now) - own.at(now);
        boolean differs = Math.abs(ahead) > (clock.isReported ? FAR / 2 : FAR);
        if (differs != clock.isReported && clock.isSettled(now)) {
            clock.isReported = differs;
            notices.accept("the clock of " + member
                    + (differs
                            ? " is " + (Math.abs(ahead) + 500) / 1000 + (ahead > 0 ? " s ahead of" : " s behind")
                                    + " that of " + name + "; set the one that is wrong"
                            : " agrees with that of " + name + " again"));
        }
    }

    boolean isSelf(String member) {
        return member.equals(name);
    }

    boolean hasHeard(String member) {
        return isSelf(member) || others.containsKey(member);
    }

    long own(long now) {
        return own.at(now);
    }

    long of(String member, long now) {
        WallClock clock = isSelf(member) ? own : others.get(member);
        return clock == null ? UNTOLD : clock.at(now);
    }
}
