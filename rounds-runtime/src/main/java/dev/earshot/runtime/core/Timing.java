package dev.earshot.runtime.core;

import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.ElasticTimeout;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How long the rounds of one instance last, and what is learned from them.
 *
 * @hidden
 */
@Internal
public final class Timing {
    /** The opening times of this many rounds are remembered, to tell how late a late message is; a power of two. */
    private static final int REMEMBERED = 4;

    private static final int MOST_STEPS = 32;

    private static final long LONGEST = TimeoutPolicy.LONGEST.toNanos();

    private static final ClassValue<Boolean> LEARNS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Stream.of(type.getMethods())
                    .anyMatch(it -> it.getDeclaringClass() != Timeouts.class
                            && (it.getName().equals("heard") || it.getName().equals("observed")));
        }
    };

    private final Timeouts timeouts;
    private final RoundOrder kinds;
    /** Null if the policy learns nothing from delays. */
    private final long[] opened;

    /** Whether it may learn from single messages. */
    private final boolean hears;

    private int expired;
    /** Whether the policy has been asked something and has not answered. */
    private boolean asking;

    /** Whose timeouts these are, and where the policy can see that; both null until {@link #askFor}. */
    private RoundProcess<?, ?> process;

    private ModelContext model;

    Timing(Timeouts timeouts, RoundOrder kinds) {
        this.timeouts = timeouts;
        this.kinds = kinds;
        this.opened = LEARNS.get(timeouts.getClass()) ? new long[REMEMBERED] : null;
        this.hears = opened != null && !ElasticTimeout.gave(timeouts);
    }

    /** Lets a policy with this context see the process while it is asked for a timeout. */
    void askFor(RoundProcess<?, ?> asker, ModelContext ofPolicy) {
        process = asker;
        model = ofPolicy;
    }

    private void show(RoundProcess<?, ?> asker) {
        if (model != null) {
            model.asksFor(asker);
        }
    }

    void copyTo(Timing copy) {
        System.arraycopy(opened, 0, copy.opened, 0, REMEMBERED);
    }

    void clear() {
        expired = 0;
        asking = false;
    }

    /** Whether a timer has run out since {@link #clear}. */
    boolean hasExpired() {
        return expired > 0;
    }

    boolean isAsking() {
        return asking;
    }

    void opened(int round, long now) {
        if (opened != null) {
            opened[round & REMEMBERED - 1] = now;
        }
    }

    /** The clock of before the crash is gone: earlier rounds count as opened now. */
    void resumed(long now) {
        if (opened != null) {
            Arrays.fill(opened, now);
        }
    }

    /** How long the round is to stay open from now on. */
    long nanos(int round, int kind) {
        return asked(round, kind, expired);
    }

    /**
     * Backs a timeout off until it reaches the least time or its cap. That asks the policy about timers that have not
     * run out.
     */
    long backedOff(int round, int kind, long timeout, long least) {
        long nanos = timeout;
        for (int more = 1; nanos < least && more <= MOST_STEPS; more++) {
            // a timeout that a load has stretched may be longer than the next steps
            nanos = Math.max(nanos, Math.min(asked(round, kind, expired + more), least));
        }
        return nanos;
    }

    /** How many timers have run out since {@link #clear}. */
    int expired() {
        return expired;
    }

    /** The timeout of the round without any back-off, which is the same at all processes unless it is random. */
    long initial(int round, int kind) {
        return asked(round, kind, 0);
    }

    /** A policy knows only the number of places, and divides by it to get the phase. */
    private int forPolicy(int round, int kind) {
        return kinds.opening() == 0
                ? round
                : (int) Math.min(Integer.MAX_VALUE, (long) kinds.phase(round) * kinds.size() + kind);
    }

    private long asked(int round, int kind, int ranOut) {
        asking = true;
        show(process);
        long nanos = checked(round, timeouts.inRound(forPolicy(round, kind), kind, ranOut));
        show(null);
        asking = false;
        return nanos;
    }

    private long checked(int round, long nanos) {
        if (nanos < 1 || nanos > LONGEST) {
            throw new RefusedException(
                    "the timeout policy " + timeouts.getClass().getName() + " gives " + nanos + " ns for round " + round
                            + "; a timeout is from 1 ns to " + TimeoutPolicy.LONGEST.toDays() + " days");
        }
        return nanos;
    }

    /** How long to leave a process alone that has been sent the messages of the round again. */
    long pause(int round) {
        return initial(round, kinds.place(round));
    }

    void ranOut(int kind) {
        expired++;
        asking = true;
        timeouts.ranOut(kind);
        asking = false;
    }

    /** The round had to stay open until now. */
    void observe(int round, int kind, long now) {
        long waited = opened == null ? 0 : now - opened[round & REMEMBERED - 1];
        if (waited > 0) {
            asking = true;
            timeouts.observed(kind, waited);
            asking = false;
        }
    }

    /** The first message of the sender for the current round came. */
    void heard(int round, int kind, int from, long now) {
        if (!hears) {
            return;
        }
        asking = true;
        timeouts.heard(kind, from, Math.max(0, now - opened[round & REMEMBERED - 1]));
        asking = false;
    }

    /** A message of a round that has closed came, the first word of its sender from there if it is news. */
    void late(int round, int current, int from, boolean news, long now) {
        if (current - round < REMEMBERED) {
            observe(round, kinds.place(round), now);
            if (news) {
                heard(round, kinds.place(round), from, now);
            }
        }
    }

    /**
     * Tells a learning timeout policy of messages that come after their instance has ended. It would otherwise see only
     * those that were faster than its timeout, and lower it further and further.
     *
     * @hidden
     */
    @Internal
    @NullMarked
    public static final class Stragglers {
        /** So many ended instances are remembered, by the lower bits of their numbers. */
        private static final int REMEMBERED = 256;

        /** It is used again for a later instance, so that an end allocates nothing. */
        private static final class Ended {
            final Timing timing;
            final Peers others;
            long number;
            int round;

            Ended(Timing like, int n) {
                timing = new Timing(like.timeouts, like.kinds);
                others = new Peers(n, () -> n, CatchUp.never());
            }
        }

        private final ProcessContext<?> context;
        private final @Nullable Ended[] ended;

        /** For the instances of one process. */
        public Stragglers(ProcessContext<?> context) {
            this.context = context;
            // the default never goes below its first timeout, so its instances are spared this work
            boolean isNeeded = LEARNS.get(context.timeouts.getClass()) && !ElasticTimeout.gave(context.timeouts);
            this.ended = new Ended[isNeeded ? REMEMBERED : 0];
        }

        /** The machine of an instance has ended, and will be reused. */
        public void ended(long number, RoundMachine<?> machine) {
            if (ended.length > 0) {
                int place = (int) number & (REMEMBERED - 1);
                Ended it = ended[place];
                if (it == null) {
                    it = new Ended(machine.timing, context.n);
                    ended[place] = it;
                }
                it.number = number;
                it.round = machine.current;
                machine.timing.copyTo(it.timing);
                machine.others.copyTo(it.others);
            }
        }

        /** A message of a round came for an instance that is not live. */
        public void received(long number, int from, int round, long now) {
            Ended it = ended.length == 0 ? null : ended[(int) number & (REMEMBERED - 1)];
            if (it == null || it.number != number || round >= it.round) {
                return;
            }
            context.counters.late++;
            try {
                it.timing.late(round, it.round, from, !it.others.isIn(from, round), now);
            } catch (RuntimeException | AssertionError thrown) {
                context.failure = new RefusedException(
                        "the timeout policy " + context.timeouts.getClass().getName() + " threw "
                                + thrown.getClass().getSimpleName() + ": " + ProtocolException.message(thrown));
            }
        }
    }
}
