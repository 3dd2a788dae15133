package dev.earshot.log.clock;

import dev.earshot.log.clock.HistoryRun.Breach;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/**
 * Runs a rule through all short histories of a group. A history has any start, then events that are one tick or a calm
 * apart, and then the return of the members that are away.
 */
public final class HistorySearch {
    private static final long HOUR = 3_600_000;

    /** The last is about as long as a pause, so that a late frame of a right clock looks like a wrong clock. */
    private static final long[] ERRORS = {HOUR, -HOUR, -4000};

    private static final long[] LEADS = {0, 2 * HOUR / 3};
    private static final long[] GAPS = {HistoryRun.TICK, HistoryRun.CALM};

    /** The first event comes just before the third round of readings. */
    private static final long FIRST_EVENT = 4000;

    /** Members come back so far apart that the leader stops waiting for the next. */
    private static final long RETURNS = 3000;

    private final TimeRule.Release release;
    private final long[] errors;
    private final List<Situation> starts = new ArrayList<>();

    /** The first breach in each history that has one, shortest histories first. */
    final List<Breach> breaches = new ArrayList<>();

    long histories;

    HistorySearch(TimeRule.Release release, int voters) {
        this(release, voters, ERRORS, LEADS);
    }

    /** A clock can have any of these errors, and the log's time starts ahead by any of these leads. */
    HistorySearch(TimeRule.Release release, int voters, long[] errors, long[] leads) {
        this.release = release;
        this.errors = errors.clone();
        for (long lead : leads) {
            starts.addAll(Situation.starts(voters, lead, errors));
        }
    }

    /** {@code RELEASE VOTERS EVENTS [SLICE SLICES]} prints the first breaches, and exits with 1 if there is one. */
    public static void main(String[] arguments) {
        HistorySearch search =
                new HistorySearch(TimeRule.Release.valueOf(arguments[0]), Integer.parseInt(arguments[1]));
        boolean isSliced = arguments.length > 3;
        search.all(
                Integer.parseInt(arguments[2]),
                isSliced ? Integer.parseInt(arguments[3]) : 0,
                isSliced ? Integer.parseInt(arguments[4]) : 1);
        search.breaches.stream().limit(20).forEach(System.out::println);
        System.out.println(search.histories + " histories, " + search.breaches.size() + " with a breach");
        System.exit(search.breaches.isEmpty() ? 0 : 1);
    }

    /** Keeps only the start with this description. */
    HistorySearch from(String start) {
        starts.removeIf(it -> !it.toString().equals(start));
        return this;
    }

    /** Tries all histories with up to so many events. */
    HistorySearch all(int events) {
        return all(events, 0, 1);
    }

    /** Tries those of one of several equal shares of the starts, counted from 0. */
    HistorySearch all(int events, int slice, int slices) {
        for (int length = 0; length <= events; length++) {
            for (int i = slice; i < starts.size(); i += slices) {
                extend(starts.get(i), FIRST_EVENT, length, false);
            }
        }
        return this;
    }

    private void extend(Situation situation, long now, int events, boolean untilBreach) {
        if (events == 0) {
            check(situation, now);
            return;
        }
        for (Situation next : situation.next(now, errors)) {
            for (long gap : GAPS) {
                if (!untilBreach || breaches.isEmpty()) {
                    extend(next, now + gap, events - 1, untilBreach);
                }
            }
        }
    }

    /** Tries histories of this length, with events at any distance. */
    HistorySearch random(int events, int count, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < count; i++) {
            Situation situation = starts.get(random.nextInt(starts.size()));
            long now = 0;
            for (int event = 0; event <= events; event++) {
                now += HistoryRun.TICK * random.nextInt(1, random.nextBoolean() ? 4 : 20);
                List<Situation> next = event < events ? situation.next(now, errors) : List.of(situation);
                situation = next.get(random.nextInt(next.size()));
            }
            check(situation, now);
        }
        return this;
    }

    private void check(Situation situation, long now) {
        Situation healed = situation.healed(now, RETURNS);
        if (healed != null) {
            histories++;
            Breach breach = HistoryRun.check(release, healed);
            if (breach != null) {
                breaches.add(breach);
            }
        }
    }

    /** Gives a breach among three voters within so many events, or nothing. */
    public static final class FirstBreach implements IntFunction<String> {
        public FirstBreach() {}

        @Override
        public String apply(int events) {
            HistorySearch search = new HistorySearch(TimeRule.Release.PRESENT, 3);
            for (int length = 0; length <= events; length++) {
                for (Situation start : search.starts) {
                    search.extend(start, FIRST_EVENT, length, true);
                }
            }
            return search.breaches.stream().findFirst().map(Breach::story).orElse("");
        }
    }
}
