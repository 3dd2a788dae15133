package dev.earshot.experiments;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.MessageLoss;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.notation.UserClass;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.Pid;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** A user's classes as delays, losses and timeout policies. What they throw or wrongly return is blamed on them. */
@NullMarked
final class UserClassAdapters {
    /** About 30 years: longer than any run, and short enough to be added to a time. */
    private static final long LONGEST = 1_000_000_000_000_000_000L;

    private UserClassAdapters() {}

    static Delay delay(UserClass<Delay> type) {
        return Delay.perLink(link -> {
            Delay own = type.make(link);
            return random -> nanos(type, own, random);
        });
    }

    private static long nanos(UserClass<Delay> type, Delay own, RandomGenerator random) {
        long nanos;
        try {
            nanos = own.nanos(random);
        } catch (Throwable thrown) {
            throw new RefusedException("the delay " + type + " " + UserClass.threw(thrown)
                    + "; it must return a number of nanoseconds for every message");
        }
        if (nanos < 0) {
            throw new RefusedException("the delay " + type + " returned " + nanos
                    + " ns; return 0 or more, and implement MessageLoss to lose messages");
        }
        return Math.min(nanos, LONGEST);
    }

    static Function<Context, MessageLoss> loss(UserClass<MessageLoss> type) {
        return link -> {
            MessageLoss own = type.make(link);
            return random -> {
                try {
                    return own.isLost(random);
                } catch (Throwable thrown) {
                    throw type.blame(thrown);
                }
            };
        };
    }

    /** Makes a policy for each process. */
    record Policy(UserClass<TimeoutPolicy> type) implements TimeoutPolicy {
        @Override
        public Timeouts forProcess(int n, int roundsPerPhase) {
            return forProcess(ModelContext.alone(0, Pid.of(0), n), roundsPerPhase);
        }

        @Override
        public Timeouts forProcess(Context process, int roundsPerPhase) {
            TimeoutPolicy own = type.make(process);
            Timeouts timeouts;
            try {
                timeouts = own.forProcess(process, roundsPerPhase);
            } catch (Throwable thrown) {
                throw new RefusedException("the timeout policy " + type.type().getName() + " " + UserClass.threw(thrown)
                        + " when it was asked for the timeouts of a process");
            }
            if (timeouts == null) {
                throw new RefusedException(type + " returned null from forProcess; return the timeouts of the process");
            }
            return timeouts;
        }

        @Override
        public String toString() {
            return type.toString();
        }
    }
}
