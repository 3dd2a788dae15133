package dev.earshot.experiments.outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.report.RuntimeHelp;
import dev.earshot.experiments.report.ToldResults;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Decisions.Outcome;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResultOriginsTest {
    private static final Pid P0 = Pid.of(0);
    private static final Pid P1 = Pid.of(1);
    private static final Pid P2 = Pid.of(2);

    private static Outcome<Integer> learnedFrom(Pid source) {
        return new Outcome<>(Optional.of(7), -1, Optional.of(source), Optional.empty());
    }

    @Test
    void a_result_that_a_member_remembers_is_neither_computed_nor_told() {
        Outcome<Integer> computed = new Outcome<>(Optional.of(7), 1, Optional.empty(), Optional.empty());
        Decisions<Integer> decisions =
                Decisions.of(1, List.of(computed, learnedFrom(P0), learnedFrom(P2), Outcome.none()), Optional.empty());

        assertThat(ResultOrigins.of(decisions))
                .isEqualTo(ResultOrigins.NONE.withComputed(P0).withTold(P1));
        assertThat(ResultOrigins.ofUnknownOrigin(decisions)).containsExactly(P2);
    }

    @Test
    void one_computed_result_or_one_uncounted_run_clears_a_process() {
        ResultOrigins told = ResultOrigins.NONE.withTold(P1).withTold(P2);

        assertThat(told.onlyTold()).containsExactly(P1, P2);
        assertThat(told.plus(ResultOrigins.NONE.withComputed(P1)).onlyTold()).containsExactly(P2);
        assertThat(RuntimeHelp.lines(told.plus(ResultOrigins.UNCOUNTED_RUN)))
                .containsExactly(
                        "overridden: unknown, since 1 run did not count where timeouts were changed or rounds held back",
                        "forwarded: at least 2, since 1 run did not count the results that came from"
                                + " another process");
    }

    @Test
    void of_many_processes_the_first_are_named() {
        assertThat(ToldResults.names(PidSet.all(100))).isEqualTo("p0, p1, p2, p3, p4, p5, p6, p7 and 92 more");
    }

    @Test
    void what_is_stored_is_read_again() {
        for (long seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ResultOrigins origins = ResultOrigins.NONE;
            for (long left = 3 * seed; left > 0; left--) {
                Pid p = Pid.of(random.nextInt(130));
                origins = random.nextBoolean() ? origins.withComputed(p) : origins.withTold(p);
                origins = random.nextInt(10) == 0 ? origins.withHelp(Set.of(RuntimeRule.FALLBACK)) : origins;
                origins = random.nextInt(10) == 0 ? origins.withHelp(Set.of(RuntimeRule.MEMORY)) : origins;
                origins = random.nextInt(10) == 0 ? origins.withSidelined(PidSet.of(p)) : origins;
            }

            assertThat(ResultOriginsColumns.parse(ResultOriginsColumns.texts(origins)))
                    .as("seed %d", seed)
                    .isEqualTo(origins);
        }
        assertThat(ResultOriginsColumns.parse(ResultOriginsColumns.texts(ResultOrigins.UNCOUNTED_RUN)))
                .isEqualTo(ResultOrigins.UNCOUNTED_RUN);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1,,0,,0",
                "-1,0,0,,0",
                "1,0,p0,,0",
                "1,0,2-1,,0",
                "1,0,0 ,,0",
                "1,0,0-2000000000,,0",
                "1,0,0,,-1",
                "1,0,0,,0,-1",
                "1,0,0,,0,1,-1,0",
                "1,0,0,,0,1,,0",
                "1,0,0,,0,1,1,p0",
                ",,,,,1",
                "1,0,0,,"
            })
    void texts_that_do_not_fit_are_refused(String texts) {
        assertThatThrownBy(() -> ResultOriginsColumns.parse(List.of(texts.split(",", -1))))
                .isInstanceOf(NumberFormatException.class);
    }

    @Test
    void a_stored_run_repeats_in_the_counts_that_it_has() {
        ResultOrigins made = ResultOrigins.NONE.withComputed(P0).withHelp(Set.of(RuntimeRule.MEMORY));

        assertThat(Stream.of("1,0,0,,0,1", "1,0,0,,0,", "1,0,0,,0", ",,,,", "1,0,0,,0,0", "1,0,0,,1"))
                .map(texts -> made.repeats(ResultOriginsColumns.parse(List.of(texts.split(",", -1)))))
                .containsExactly(true, true, true, true, false, false);
    }

    @Test
    void a_run_that_was_stored_without_the_columns_sidelined_nobody() {
        ResultOrigins made = ResultOrigins.NONE
                .withComputed(P0)
                .withHelp(Set.of(RuntimeRule.SIDELINE))
                .withSidelined(PidSet.of(P1));

        assertThat(Stream.of("1,0,0,,0,1,1,1", "1,0,0,,0,1,1,2", "1,0,0,,0,1,0,", "1,0,0,,0,1"))
                .map(texts -> made.repeats(ResultOriginsColumns.parse(List.of(texts.split(",", -1)))))
                .containsExactly(true, false, false, false);
    }
}
