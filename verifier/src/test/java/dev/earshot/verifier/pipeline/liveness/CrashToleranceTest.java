package dev.earshot.verifier.pipeline.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.pipeline.liveness.Polls.Poll;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What is said of crashes is what the real code tolerates. */
@NullMarked
class CrashToleranceTest {
    private static final String GOOD = "the good rounds of \"" + Polls.CLAIM + "\" ";

    static LivenessRequirements liveness(Protocol<?> protocol) {
        Report report = ToyBudget.verifier().verify(protocol);
        assertThat(report.exitCode()).isZero();
        assertThat(report.details().liveness()).hasSize(1);
        return report.details().liveness().get(0);
    }

    private static Arguments row(Protocol<? extends Poll> poll, String crashes, IntUnaryOperator meaning) {
        return arguments(poll, crashes, meaning);
    }

    static Stream<Arguments> quorums() {
        return Stream.of(
                row(Polls.of(Polls.Majority::new), "fewer than n/2", n -> (n - 1) / 2),
                row(Polls.of(Polls.TwoThirds::new), "fewer than n/3", n -> (n - 1) / 3),
                row(Polls.of(Polls.Rounded::new), "fewer than 2*n/3", n -> (2 * n - 1) / 3),
                row(Polls.of(Polls.Alone::new), "fewer than n", n -> n - 1),
                row(Polls.of(Polls.AllButOne::new), "at most 1", n -> 1),
                row(Polls.of(Polls.Unanimous::new), "none", n -> 0),
                row(Polls.of(Polls.Fixed::new), "none", n -> 0));
    }

    @Tag("medium")
    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("quorums")
    void the_number_of_crashes_is_that_of_all_runs_of_small_groups(
            Protocol<? extends Poll> poll, String crashes, IntUnaryOperator meaning) {
        assertThat(liveness(poll).crashes()).contains(crashes);
        for (int n = 2; n <= 6; n++) {
            assertThat(BruteForceLiveness.tolerated(poll, n)).as("n=%d", n).isEqualTo(meaning.applyAsInt(n));
        }
    }

    @Tag("medium")
    @Test
    void a_coordinator_that_takes_turns_must_be_live_once() {
        assertThat(liveness(Polls.patient()).text())
                .isEqualTo(GOOD + "tolerate fewer than n/3 crashes, in a phase whose coordinator is live");
    }

    @Tag("medium")
    @Test
    void a_fixed_coordinator_must_stay_live() {
        assertThat(liveness(Polls.of(Polls.Fixed::new)).conditions())
                .containsExactly("coord(0) is live", "more than n/2 processes are live");
    }

    @Tag("medium")
    @Test
    void a_quorum_that_is_a_parameter_is_a_condition() {
        LivenessRequirements liveness = liveness(Protocol.of(() -> new Polls.Chosen(2), spec -> {
            spec.constrain("1 <= q <= n", p -> 1 <= p.q && p.q <= p.n());
            Polls.terminates(spec);
        }));

        assertThat(liveness.crashes()).contains("at most n - q");
        assertThat(liveness.conditions()).containsExactly("at least q processes are live");
    }

    @Tag("medium")
    @Test
    void what_the_rounds_wait_for_counts_although_no_good_round_asks_for_it() {
        LivenessRequirements liveness = liveness(Protocol.of(Polls.Alone::new, spec -> {
            spec.assume(PerRound.majority());
            spec.enforce("three quarters are heard", (p, heard) -> 4 * heard > 3 * p.n());
            Polls.terminates(spec);
        }));

        assertThat(liveness.crashes()).contains("fewer than n/4");
    }

    @Tag("medium")
    @Test
    void a_condition_that_no_number_of_crashes_expresses_is_printed() {
        LivenessRequirements liveness = liveness(Protocol.of(
                Polls.Alone::new,
                spec -> spec.termination(Polls.CLAIM)
                        .when(
                                "one of two elders is heard",
                                g -> g.forAll(p -> g.heard(g.at(p.coord()), g.at(p.elder(0)))
                                        || g.heard(g.at(p.coord()), g.at(p.elder(1)))))
                        .then("the coordinator is ready", g -> g.forAll(p -> g.at(p.coord()).ready))
                        .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                        .then("all have decided", Consensus.allDecided())));

        assertThat(liveness.crashes()).isEmpty();
        assertThat(liveness.conditions()).containsExactly("(live(coord(0)) || live(coord(1))) holds");
    }

    @Tag("medium")
    @Test
    void the_state_in_which_the_good_rounds_start_is_named() {
        LivenessRequirements liveness = liveness(Protocol.of(
                Polls.Majority::new,
                spec -> spec.termination(Polls.CLAIM)
                        .from("nobody is ready", g -> g.none(p -> p.ready))
                        .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                        .then("the coordinator is ready", g -> g.forAll(p -> g.at(p.coord()).ready))));

        assertThat(liveness.from()).contains("nobody is ready");
        assertThat(liveness.text()).endsWith("; they start from \"nobody is ready\", which is not shown to recur");
    }

    @Test
    void nothing_is_said_of_a_claim_that_is_not_proved() {
        Report report = ToyBudget.verifier()
                .verify(Protocol.of(
                        Polls.TwoThirds::new,
                        spec -> spec.termination(Polls.CLAIM)
                                .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                                .then("the coordinator is ready", g -> g.forAll(p -> g.at(p.coord()).ready))));

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(report.details().liveness()).isEmpty();
    }
}
