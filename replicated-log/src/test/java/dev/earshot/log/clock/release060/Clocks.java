package dev.earshot.log.clock.release060;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The wall clocks of a host and of the members whose frames it gets. All times are milliseconds.
 *
 * <p>A frame may be late, so its reading is only a lower bound. The answer to an <i>echo</i> gives an upper bound too,
 * since it was read after the echo left. Echoes are sent after a pause, and while a clock differs from this member's.
 */
public final class Clocks {
    /** The reading of a member whose frames have none, as before version 2 of the wire. */
    static final long UNTOLD = 0;
    /** A clock that differs by more than this is wrong, since frames are seldom so late. */
    static final long FAR = 5000;

    private static final long MILLI = 1_000_000;

    /** A clock that keeps jumping is wrong, so the log waits after no more jumps in a row. */
    private static final int MOST_JUMPS = 3;

    private final String name;

    private final LongSupplier nanos;
    private final LongSupplier millis;
    private final Consumer<String> notices;
    private final long timeout;
    /** Null for a member that was heard, but tells no time. */
    private final Map<String, @Nullable WallClock> others = new HashMap<>();

    private WallClock own;
    private long monotonic;
    private long steadyNanos;

    /** When the steady clock may last have missed some time, or -1. */
    private long pausedAt = -1;

    /** The prefix of echoes and its number, which differ after each start and pause. */
    private String echo;

    private long epoch;
    private long jumpedAt;
    private int jumps;

    /** Those of a host that calls {@link #readOwn} several times in each timeout, which is in nanoseconds. */
    public Clocks(
            String name, long boot, LongSupplier nanos, LongSupplier millis, Consumer<String> notices, long timeout) {
        this.name = name;
        epoch = boot;
        echo = "#" + Long.toHexString(boot) + "@";
        this.nanos = nanos;
        this.millis = millis;
        this.notices = notices;
        this.timeout = timeout;
        monotonic = nanos.getAsLong();
        own = new WallClock(millis.getAsLong(), 0);
    }

    /** The monotonic clock, less its long gaps: a pause cannot be told from a jump, so the others are heard anew. */
    long steady() {
        long gap = nanos.getAsLong() - monotonic;
        monotonic += gap;
        if (gap < 0 || gap > timeout + FAR * MILLI) {
            others.clear();
            paused();
            own = new WallClock(millis.getAsLong(), steadyNanos / MILLI);
        } else {
            steadyNanos += gap;
        }
        return steadyNanos / MILLI;
    }

    /** Reads this member's wall clock, and returns the steady one. */
    public long readOwn() {
        long now = steady();
        long before = own.unsettled(0);
        if (own.read(millis.getAsLong(), now)) {
            jumps = now - jumpedAt > WallClock.SETTLING ? 1 : jumps + 1;
            jumpedAt = now;
            if (jumps <= MOST_JUMPS) {
                suspectSuspend();
            } else {
                raiseCeilings(before);
            }
        }
        return now;
    }

    private void paused() {
        pausedAt = steadyNanos / MILLI;
        echo = "#" + Long.toHexString(++epoch) + "@";
    }

    private void suspectSuspend() {
        paused();
        for (WallClock other : others.values()) {
            if (other != null && other.isFresh) {
                other.isFresh = false;
                other.lastFresh = other.at(0);
            }
        }
    }

    /** The jump from this offset may still be a suspend, in which the other clocks have moved as far. */
    private void raiseCeilings(long before) {
        for (WallClock other : others.values()) {
            if (other != null) {
                long lead = Math.max(0, other.unsettled(0) - before);
                other.ceiling = Math.max(other.ceiling, own.unsettled(0) + lead);
            }
        }
    }

    /** Takes the time in a member's frame. */
    public void heard(String member, long reading) {
        long now = readOwn();
        if (reading == UNTOLD) {
            others.put(member, null);
            return;
        }
        WallClock clock = others.get(member);
        if (clock == null) {
            clock = new WallClock(reading, now);
            others.put(member, clock);
        }
        if (!clock.isFresh) {
            clock.expectRise(now);
        }
        clock.read(reading, now);
        clock.agrees = Math.abs(reading - own.unsettled(now)) <= WallClock.TOLERANCE;
        if (clock.agrees) {
            clock.ceiling = own.unsettled(0);
            clock.isFresh |= pausedAt < 0;
        }
        report(member, clock, now);
    }

    /** Whether to send the member an echo. */
    public boolean wantsEcho(String member) {
        WallClock clock = others.get(member);
        return clock != null && !(clock.isFresh && clock.agrees);
    }

    /** The name of the log in an echo that leaves now. */
    public String echo() {
        return echo + steady();
    }

    /** The frame with this reading says that the member has no such log. Returns whether that makes its clock count. */
    public boolean answered(String member, String log, long reading) {
        WallClock clock = others.get(member);
        String number = log.startsWith(echo) ? log.substring(echo.length()) : "";
        if (clock == null || !number.matches("\\d{1,18}")) {
            return false;
        }
        long sent = Long.parseLong(number);
        // an echo that has waited at a paused member would add that pause to a ceiling which still holds
        boolean isLate = steadyNanos / MILLI - sent > timeout / MILLI;
        if (isLate && clock.isFresh && clock.atMost(0) <= clock.ceiling + WallClock.TOLERANCE) {
            return false;
        }
        boolean mayBeOld = jumps > MOST_JUMPS && sent <= jumpedAt;
        clock.ceiling = mayBeOld ? Math.max(clock.ceiling, reading - sent) : reading - sent;
        if (clock.isFresh) {
            return false;
        }
        clock.isFresh = true;
        // unless this clock has jumped too, there was no suspend, and what is known of the others still holds
        boolean hasJumped = clock.ceiling > clock.lastFresh + WallClock.TOLERANCE;
        for (WallClock other : others.values()) {
            if (other != null) {
                other.isFresh |= !hasJumped && other.lastFresh != Long.MIN_VALUE;
                other.lastFresh = Long.MIN_VALUE;
            }
        }
        return true;
    }

    /** Whether the start or a pause is so recent that more clocks may yet be heard. */
    boolean isSettling(long now) {
        return now - pausedAt <= WallClock.SETTLING;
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
        WallClock clock = others.get(member);
        return clock == null ? isSelf(member) || others.containsKey(member) : clock.isFresh;
    }

    long own(long now) {
        return own.at(now);
    }

    long of(String member, long now, boolean atMost) {
        WallClock clock = isSelf(member) ? own : others.get(member);
        return clock == null ? UNTOLD : atMost ? clock.atMost(now) : clock.at(now);
    }
}
