package dev.earshot.log.simulation;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;

/** The choices of a {@link SlowRun}, each of which a search can change alone. Times are milliseconds. */
record Schedule(long seed, Map<Choice, Long> choices) {
    /** What happens to the group in the middle of the run. */
    enum Strike {
        NONE,
        PAUSE_ALL,
        SUSPEND_ALL,
        RESTART_ALL,
        PAUSE_LEADER,
        RESTART_LEADER,
        LOSE_LEADER,
        LOSE_DISK
    }

    /** The first value of each is the harmless one. */
    enum Choice {
        ALGORITHM(0, 0, 0, 0, 0, 1, 2, 3),
        VOTERS(3, 3, 3, 4, 5),
        /** The usual time. A sync takes up to one and a half times as long, which stays below the timeout. */
        SYNC(1, 1, 20, 150, 400, 650),
        ROUND_TRIP(0, 0, 40, 160, 500, 950),
        /** Unless it is 0, this seeds each disk's and link's share of those times. */
        UNEVEN(0, 0, 1, 2, 3, 4, 5, 6, 7, 8),
        STRIKE(0, 1, 2, 3, 4, 5, 6, 7),
        LENGTH(400, 1500, 4000, 12_000),
        /** The time between the members, as the strike begins and ends. */
        STAGGER(0, 30, 300, 700),
        /** How much longer the last member stays away. */
        STRAGGLER(0, 0, 1500, 7000),
        FIRST(0, 1, 2),
        /** The time without requests before the strike. */
        IDLE(0, 8000),
        CLOCK_ERROR(0, 0, 0, -1000, -4000, -12_000, -3_600_000, 3000, 3_600_000),
        WRONG_CLOCK(0, 1, 2);

        @SuppressWarnings("ImmutableEnumChecker")
        private final long[] options;

        Choice(long... options) {
            this.options = options;
        }

        long draw(SplittableRandom random) {
            return options[random.nextInt(options.length)];
        }
    }

    static final Schedule CALM = new Schedule(0, Map.of());

    static Schedule of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Schedule schedule = new Schedule(seed, Map.of());
        for (Choice choice : Choice.values()) {
            schedule = schedule.with(choice, choice.draw(random));
        }
        return schedule;
    }

    long get(Choice choice) {
        return choices.getOrDefault(choice, choice.options[0]);
    }

    long nanos(Choice choice) {
        return get(choice) * Scenario.MILLI;
    }

    Schedule with(Choice choice, long value) {
        Map<Choice, Long> changed = new EnumMap<>(Choice.class);
        changed.putAll(choices);
        changed.put(choice, value);
        changed.remove(choice, choice.options[0]);
        return new Schedule(seed, Collections.unmodifiableMap(changed));
    }

    @SuppressWarnings("EnumOrdinal")
    Schedule with(Strike strike) {
        return with(Choice.STRIKE, strike.ordinal());
    }

    /** One with another seed, in which one choice is drawn again. */
    Schedule near(SplittableRandom random) {
        Choice choice = Choice.values()[random.nextInt(Choice.values().length)];
        return new Schedule(random.nextInt(1 << 20), choices).with(choice, choice.draw(random));
    }
}
