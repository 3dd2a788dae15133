package dev.earshot.runtime.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Times at which something begins and ends, over and over: exponentially distributed, with these means. */
record Spells(Duration every, Duration lasting) {
    Spells {
        period(every, lasting);
    }

    /** What is done at the ends of a spell. */
    interface Ends {
        List<Incident> of(long from, long until);
    }

    /** What is done to a process at the ends of a spell. */
    interface EndsAt {
        List<Incident> of(int process, long from, long until);
    }

    /** The length of both together, in nanoseconds. */
    static long period(Duration every, Duration lasting) {
        if (every.isNegative() || lasting.isNegative() || every.plus(lasting).toNanos() < 1_000_000) {
            throw new IllegalArgumentException(
                    "every and lasting must add up to at least 1ms, and neither may be negative");
        }
        return every.plus(lasting).toNanos();
    }

    /** The spells of one run. It draws no random number until it is asked for incidents. */
    IncidentSource begin(RandomGenerator random, Ends what) {
        Delay between = Delay.exponential(Duration.ZERO, every);
        Delay length = Delay.exponential(Duration.ZERO, lasting);
        return new IncidentSource() {
            /** When the next spell begins; negative until that is drawn. */
            private long next = -1;

            @Override
            public List<Incident> until(long time) {
                List<Incident> all = new ArrayList<>();
                if (next < 0) {
                    next = between.nanos(random);
                }
                while (next <= time) {
                    long end = next + Math.max(1, length.nanos(random));
                    all.addAll(what.of(next, end));
                    next = end + Math.max(1, between.nanos(random));
                }
                return all;
            }
        };
    }

    /** The same at each process on its own. */
    static RecurringPlan perProcess(Duration every, Duration lasting, EndsAt what) {
        Spells spells = new Spells(every, lasting);
        return new RecurringPlan((n, random) -> RecurringPlan.merged(IntStream.range(0, n)
                .mapToObj(process -> spells.begin(random, (from, until) -> what.of(process, from, until)))
                .toList()));
    }

    /** By time; those of the same time stay in their order. */
    static List<Incident> inOrder(List<Incident> incidents) {
        return incidents.stream().sorted(Comparator.comparingLong(Incident::at)).toList();
    }
}
