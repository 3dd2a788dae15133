package dev.earshot.verifier.pipeline.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.pipeline.liveness.Polls.Poll;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Good rounds that were proved together get a warning if, and only if, a run with early closing misses their goal. */
@NullMarked
@Tag("medium")
class ComposedClosingCheckTest {
    private static List<String> warnings(LivenessRequirements liveness) {
        assertThat(liveness.unchecked()).isEmpty();
        return liveness.warnings().stream()
                .map(it -> it.round() + " n=" + it.n())
                .toList();
    }

    private static List<String> missed(Protocol<? extends Poll> poll) {
        List<String> missed = new ArrayList<>();
        for (int round = 0; round < poll.rounds().size(); round++) {
            String name = poll.roundName(round);
            BruteForceLiveness.smallestMiss(poll, round, 4).ifPresent(n -> missed.add(name + " n=" + n));
        }
        return missed;
    }

    static Stream<Protocol<? extends Poll>> polls() {
        return Stream.of(
                Polls.of(Polls.Majority::new),
                Polls.of(Polls.Hasty::new),
                Polls.of(Polls.OneShort::new),
                Polls.of(Polls.Deaf::new));
    }

    @Tag("heavy")
    @ParameterizedTest(name = "{index}")
    @MethodSource("polls")
    void the_warnings_are_those_of_all_runs_of_small_groups(Protocol<? extends Poll> poll) {
        assertThat(warnings(new ReadChain(poll).examined(1))).isEqualTo(missed(poll));
    }

    @Test
    void each_planted_premise_would_hide_a_run_that_misses_the_goal() {
        Protocol<? extends Poll> poll = Polls.of(Polls.Hasty::new);
        ReadChain read = new ReadChain(poll);
        ComposedPhase phase = ComposedPhase.of(read.system);
        EarlyClosingCheck ask = new EarlyClosingCheck(
                read.system, new Premises(read.system), read.chain, 0, read.rules.get(0), List.of());
        ComposedClosingCheck check =
                new ComposedClosingCheck(read.system, read.chain, 1, new TreeMap<>(Map.of(0, ask)));
        Sequent right = check.sequent();

        assertThat(missed(poll)).isNotEmpty();
        assertThat(check.reachesGoal(read.prover)).isFalse();
        for (List<Labelled> planted : List.of(phase.conditions(read.chain, 0), phase.reachedBefore(read.chain, 1))) {
            List<Labelled> more =
                    Stream.concat(right.hypotheses().stream(), planted.stream()).toList();

            assertThat(read.prover.glance(new Sequent(right.name(), more, right.goal())))
                    .as(planted.get(0).label())
                    .isInstanceOf(Outcome.Proved.class);
        }
    }

    @Test
    void a_later_condition_is_not_assumed_where_closing_early_makes_it_impossible() {
        Protocol<Polls.Hasty> poll = Protocol.of(
                Polls.Hasty::new,
                spec -> spec.termination(Polls.CLAIM)
                        .when("a quorum is heard", g -> g.forAll(p -> p.isQuorum(g.heardCount(g.at(p.coord())))))
                        .then("the coordinator is ready", g -> g.forAll(p -> g.at(p.coord()).ready))
                        .when(
                                "a ready coordinator is heard",
                                g -> g.forAll(p -> g.at(p.coord()).ready && g.heard(p, g.at(p.coord()))))
                        .then("all have decided", Consensus.allDecided()));

        assertThat(warnings(new ReadChain(poll).examined(1)))
                .isEqualTo(missed(poll))
                .isNotEmpty();
    }

    /** Spreads an alarm in the first of two rounds, and stops listening at the first message of one kind. */
    static final class Alarm extends DecidingProcess<Boolean, Boolean> {
        final boolean closesOn;
        boolean rings;

        Alarm(boolean closesOn) {
            this.closesOn = closesOn;
        }

        @Override
        protected void init(Boolean input) {
            rings = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Spread(), new Rest());
        }

        final class Spread extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(rings);
            }

            @Override
            public boolean enough(Mailbox<Boolean> in) {
                return in.exists(it -> it == closesOn);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                rings = in.exists(it -> it);
            }
        }

        final class Rest extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                decide(rings);
            }
        }

        static final class Claims implements Specification<Alarm> {
            @Override
            public void specify(Spec<Alarm> spec) {
                spec.termination("all agree")
                        .when(PerRound.uniform())
                        .then()
                        .then("all ring or none", g -> g.forAll(p -> g.forAll(q -> p.rings == q.rings)));
            }
        }
    }

    @Test
    void a_round_that_is_not_good_may_still_lead_to_the_goal() {
        assertThat(warnings(new ReadChain(Protocol.of(() -> new Alarm(true))).examined(1)))
                .isEmpty();
        assertThat(warnings(new ReadChain(Protocol.of(() -> new Alarm(false))).examined(1)))
                .containsExactly("Spread n=2");
    }

    /** Decides its input. */
    static final class Echo extends DecidingProcess<Boolean, Boolean> {
        boolean x;

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pass());
        }

        final class Pass extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                decide(x);
            }
        }
    }

    static final class LateAlarm extends Sequence<Boolean, Boolean, Echo, Alarm> {
        LateAlarm() {
            super(new Echo(), 1, new Alarm(false));
        }
    }

    @Test
    void rounds_that_the_part_of_a_sequence_has_proved_together_are_checked_together() {
        assertThat(LivenessRequirements.warningsOf(
                        ToyBudget.verifier().verify(Protocol.of(LateAlarm::new, spec -> {}))))
                .singleElement()
                .satisfies(it -> assertThat(it.text()).contains("Spread can close it too early: with n=2"));
    }
}
