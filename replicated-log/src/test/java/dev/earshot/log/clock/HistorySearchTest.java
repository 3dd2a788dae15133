package dev.earshot.log.clock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.clock.HistoryRun.Breach;
import dev.earshot.log.clock.HistoryRun.Promise;
import dev.earshot.log.clock.TimeRule.Release;
import dev.earshot.log.simulation.Mutant;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HistorySearchTest {
    private static final long YEAR = 365 * 86_400_000L;

    /** The first two are beyond the longest doubt. */
    private static final long[] FAR_ERRORS = {YEAR, -YEAR, -4000};

    /** These are close to the tolerance, to twice that, and to a pause. */
    private static final long[] NEAR_ERRORS = {240, -600, 1100};

    @Test
    void the_promises_hold_in_all_histories_of_three_voters_with_one_event() {
        passes(new HistorySearch(Release.PRESENT, 3).all(1), 1000);
    }

    @Tag("medium")
    @Test
    void they_hold_with_two_events_and_for_five_voters_with_one() {
        passes(new HistorySearch(Release.PRESENT, 3).all(2), 49_000);
        passes(new HistorySearch(Release.PRESENT, 5).all(1), 5000);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void they_hold_for_three_voters_with_three_events(int slice) {
        passes(new HistorySearch(Release.PRESENT, 3).all(3, slice, 4), 400_000);
    }

    @Tag("heavy")
    @Test
    void they_hold_for_five_voters_with_two_events() {
        passes(new HistorySearch(Release.PRESENT, 5).all(2), 700_000);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void they_hold_in_long_random_histories(int voters) {
        passes(new HistorySearch(Release.PRESENT, voters).random(12, 30_000, voters), 25_000);
    }

    @Test
    void a_clock_that_is_a_year_ahead_does_not_hide_the_doubt_about_the_others() {
        passes(
                new HistorySearch(Release.PRESENT, 5, FAR_ERRORS, new long[] {0})
                        .from("5 voters start, p0 is off by " + YEAR + ", p1 is off by -4000")
                        .all(1),
                50);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void they_hold_for_errors_of_a_year_and_of_about_a_second(int voters) {
        for (long[] errors : List.of(FAR_ERRORS, NEAR_ERRORS)) {
            HistorySearch search = new HistorySearch(Release.PRESENT, voters, errors, new long[] {0, 2 * errors[0]});

            passes(search.all(voters == 3 ? 2 : 1).random(8, 20_000, voters), 25_000);
        }
    }

    @Test
    void in_0_5_0_frames_that_waited_during_a_pause_pass_for_the_present() {
        assertThat(stories(Release.V0_5_0, "3 voters start", 1, Promise.NEVER_EARLY))
                .anyMatch(it -> it.contains("at 4000 p0 is paused; at 12000 p0 is running; at 12500 a lock ends"));
    }

    @Test
    void in_0_5_0_a_slow_clock_shortens_a_lock_after_a_restart() {
        assertThat(stories(Release.V0_5_0, "3 voters start, p1 is off by -4000", 1, Promise.NEVER_EARLY))
                .anyMatch(it -> it.contains("at 4000 all are stopped") && it.endsWith("a lock ends 4000 early"));
    }

    @Tag("medium")
    @Test
    void in_0_6_0_the_last_reading_of_a_dead_voter_and_one_wrong_clock_move_the_time() {
        assertThat(stories(Release.V0_6_0, "3 voters start, p2 is off by 3600000", 2, Promise.NEVER_AHEAD))
                .anyMatch(it -> it.contains("p2 is stopped; at 12000 p1 is off by 3600000 and p2 is corrected"));
    }

    @Tag("heavy")
    @Test
    void in_0_6_0_that_happens_among_five_voters_too() {
        String start = "5 voters start, p2 is off by 3600000, p3 is off by 3600000";

        assertThat(stories(Release.V0_6_0, start, 2, Promise.NEVER_AHEAD))
                .anyMatch(it -> it.contains("p2 is stopped; at 12000 p1 is off by 3600000 and p2 is corrected"));
    }

    @Test
    void in_both_releases_one_clock_moves_a_log_that_is_ahead_further_after_a_restart() {
        String start = "3 voters start, p0 is off by 3600000, the log is ahead by 2400000";

        assertThat(stories(Release.V0_5_0, start, 0, Promise.NEVER_AHEAD)).isNotEmpty();
        assertThat(stories(Release.V0_6_0, start, 0, Promise.NEVER_AHEAD)).isNotEmpty();
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            MemberClocks; Span first = peer.beforeRound.span(); Span first = peer.last.span()
            MemberClocks; peer.last == null || peer.last.round() != round) {; peer.last == null) {
            OwnClock; departed += Math.abs(step); departed += Math.max(0, step)
            DateBounds; lows[count - majority]; lows[count - 1]
            DateBounds; highs[majority - 1]; highs[0]
            DateBounds; firstRound != clocks.firstRound(); false
            LogClock; names.equals(date.voters) ? date : new DateBounds(clocks, names); date.voters.isEmpty() ? new DateBounds(clocks, names) : date
            LogClock; return isOwn || behind < 0 ? 0 : behind; return 0
            LogClock; anchor + elapsed - elapsed / SLEW; anchor
            """)
    void the_search_notices_each_part_of_the_rule_that_is_changed(
            String file, String text, String replacement, @TempDir Path folder) throws Exception {
        try (Mutant mutant = new Mutant("clock/" + file, text, replacement, folder)) {
            IntFunction<?> search = (IntFunction<?>) mutant.copyOf(HistorySearch.FirstBreach.class);

            assertThat(search.apply(2)).asString().isNotEmpty();
        }
    }

    private static void passes(HistorySearch search, long leastHistories) {
        assertThat(search.breaches.stream().limit(3)).isEmpty();
        assertThat(search.histories).isGreaterThan(leastHistories);
    }

    private static List<String> stories(Release release, String start, int events, Promise promise) {
        return new HistorySearch(release, start.charAt(0) - '0')
                .from(start).all(events).breaches.stream()
                        .filter(it -> it.promise() == promise)
                        .map(Breach::story)
                        .toList();
    }
}
