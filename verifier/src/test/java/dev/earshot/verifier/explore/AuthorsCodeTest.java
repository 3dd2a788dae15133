package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundPredicate.HeardOfForm;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.PredicateNames;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins.Toss;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever authors' code throws or says of itself, the search is not at fault. */
class AuthorsCodeTest {
    static final class Endless extends Adversaries.OfNumbers {
        private int deeper(int depth) {
            return deeper(depth + 1) + 1;
        }

        @Override
        void hear(Mailbox<Integer> in) {
            got = in.isComplete() ? deeper(0) : 0;
        }
    }

    static final class Careless extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            assert in.size() < 2 : "two at once";
        }
    }

    static final class TossesInInit extends Adversaries.OfNumbers {
        @Override
        protected void init(Integer input) {
            while (!coin()) {
                x = 1;
            }
        }

        @Override
        void hear(Mailbox<Integer> in) {}
    }

    static final class FarCoordinator extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = id() == rotating(Integer.MAX_VALUE) ? 1 : 0;
        }
    }

    static final class Waits extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            x = in.isComplete() ? 1 : x;
        }
    }

    static Stream<Protocol<? extends Adversary<?>>> throwing() {
        return Stream.of(Protocol.of(Endless::new), Protocol.of(Careless::new), Protocol.of(Adversaries.Divides::new));
    }

    @ParameterizedTest
    @MethodSource("throwing")
    void what_an_update_throws_is_a_finding(Protocol<?> protocol) {
        Exploration exploration =
                Explorer.explore(protocol, ExplorationOptions.of(2).withRounds(2));

        assertThat(exploration)
                .isInstanceOfSatisfying(
                        Exploration.Refuted.class,
                        refuted -> assertThat(refuted.counterexamples())
                                .extracting(Counterexample::claim)
                                .containsExactly("definedness"));
    }

    static final class ThrowsByCoin extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = coin() && !coin() && in.isComplete() ? 1 / x : 0;
        }
    }

    @Test
    void what_is_thrown_after_a_toss_is_shown_with_the_toss() {
        Exploration exploration = Explorer.explore(Protocol.of(ThrowsByCoin::new), ExplorationOptions.of(2));

        assertThat(exploration)
                .isInstanceOfSatisfying(
                        Exploration.Refuted.class,
                        refuted -> assertThat(refuted.counterexamples()
                                        .get(0)
                                        .trace()
                                        .schedule()
                                        .coins())
                                .extracting(Toss::outcome)
                                .contains(true, false));
    }

    @Test
    void an_init_that_tosses_without_end_is_undecided() {
        assertThat(Explorer.explore(Protocol.of(TossesInInit::new), ExplorationOptions.of(2)))
                .isInstanceOfSatisfying(
                        Exploration.Exhausted.class,
                        exhausted ->
                                assertThat(exhausted.why()).contains("TossesInInit.init tosses more than 16 coins"));
    }

    @Test
    void a_coordinator_of_a_number_that_no_run_can_name_is_refused() {
        assertThatThrownBy(() -> Explorer.explore(Protocol.of(FarCoordinator::new), ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("rotating(2147483647): a coordinator's number must be between 0 and 1000, or at most"
                        + " that of the next phase; use a smaller number");
    }

    @Test
    void a_step_claim_may_have_a_quantifier_in_another() {
        Protocol<Waits> protocol = Protocol.of(Waits::new, spec -> {
            spec.step(
                    "nobody moves alone",
                    (before, after) -> before.forAll(
                            p -> before.forAll(q -> after.at(p).x == p.x || after.at(q).x == q.x || p == q)));
            spec.step(
                    "nothing happens",
                    (before, after) ->
                            before.forAll(p -> before.forAll(q -> before.forAll(r -> after.at(r).x == r.x))));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))
                        .summary()
                        .claims())
                .extracting(ClaimResult::outcome)
                .containsExactly(ClaimResult.Outcome.REFUTED, ClaimResult.Outcome.REFUTED, ClaimResult.Outcome.HOLDS);
    }

    @Test
    void every_named_predicate_is_what_it_says_of_itself() {
        for (String name : PredicateNames.names()) {
            for (int n = 1; n <= 3; n++) {
                int processes = n;
                Protocol<Waits> protocol = Protocol.of(Waits::new, spec -> {
                    spec.assume(PredicateNames.predicate(name));
                    spec.property("small", g -> g.forAll(p -> p.x < 2));
                });

                assertThat(Explorer.explore(protocol, ExplorationOptions.of(processes)))
                        .as("%s among %d", name, n)
                        .isInstanceOf(Exploration.Holds.class);
            }
        }
    }

    /** Says that it looks at nothing but heard-of sets, and looks at states. */
    private record Untrue(RoundPredicate<Waits> said) implements RoundPredicate<Waits> {
        @Override
        public String name() {
            return "untrue";
        }

        @Override
        public String source() {
            return said.source();
        }

        @Override
        public StateClaim<Waits> claim() {
            return g -> g.forAll(p -> p.x > 0 || g.heardCount(p) == g.n());
        }

        @Override
        public HeardOfForm<Waits> form() {
            return said.form();
        }

        @Override
        public HeardOfSets sample(Global<Waits> before, RandomGenerator random) {
            return said.sample(before, random);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void what_a_predicate_says_of_itself_is_not_believed(int n) {
        Protocol<Waits> protocol = Protocol.of(Waits::new, spec -> {
            spec.assume(new Untrue(PerRound.complete()));
            spec.step("all are heard of", (before, after) -> before.forAll(p -> before.heardCount(p) == before.n()));
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(n))
                        .summary()
                        .claims())
                .extracting(ClaimResult::outcome)
                .containsExactly(ClaimResult.Outcome.REFUTED, ClaimResult.Outcome.HOLDS);
    }

    /** Throws only if it meets a 2 before a 1, in a condition that it asks of a 0 inside another. */
    static final class ThrowsInside extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            if (x == 0 && in.exists(m -> m == 1)) {
                got = in.exists(m -> m != 0 || in.exists(k -> k == 1 || 1 / (2 - k) > 5)) ? 1 : 0;
            }
        }
    }

    @Tag("medium")
    @Test
    void a_condition_inside_another_that_throws_in_some_order_is_met() {
        Protocol<ThrowsInside> protocol = Protocol.of(ThrowsInside::new);
        ExplorationOptions options = ExplorationOptions.of(3).withValues(3);
        ReferenceExplorer<ThrowsInside> twin = ReferenceExplorer.explore(
                protocol, options.withRounds(2), EnumSet.noneOf(ReferenceExplorer.Keeps.class));

        assertThat(twin.depths()).isEqualTo(Map.of("definedness", 1));
        for (ExplorationOptions each : List.of(
                options, options.withoutRenaming(), options.withRounds(2).withoutReductions())) {
            assertThat(Explorer.explore(protocol, each))
                    .isInstanceOfSatisfying(
                            Exploration.Refuted.class,
                            refuted -> assertThat(refuted.counterexamples()
                                            .get(0)
                                            .trace()
                                            .violation()
                                            .orElseThrow()
                                            .round())
                                    .isEqualTo(1));
        }
    }

    /** Does one thing where it is explored, and another where a run is executed. */
    static final class KnowsItsCaller extends Adversaries.OfNumbers {
        // by name: with a class literal, Earshot's own caches would count as this algorithm's static state
        @Override
        void hear(Mailbox<Integer> in) {
            got = Stream.of(new Throwable().getStackTrace())
                            .anyMatch(
                                    frame -> frame.getClassName().equals("dev.earshot.verifier.explore.step.LocalStep"))
                    ? 1
                    : 0;
        }
    }

    @Test
    void code_that_does_another_thing_when_it_is_executed_is_refused() {
        Protocol<KnowsItsCaller> protocol =
                Protocol.of(KnowsItsCaller::new, spec -> spec.property("nobody gets 1", g -> g.none(p -> p.got == 1)));

        assertThatThrownBy(() -> Explorer.explore(protocol, ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("claim \"nobody gets 1\" was found false after 1 rounds, and was not in the same run"
                        + " again, so the runs of KnowsItsCaller cannot be explored: " + KnowsItsCaller.class.getName()
                        + ".hear calls java.lang.Throwable.getStackTrace, which may not be deterministic;"
                        + " keep all that it depends on in fields of the process");
    }

    /** Gets the largest value once it hears all. */
    abstract static class Gets extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = in.isComplete() ? in.max() : got;
        }
    }

    static final class ThrowsOutput extends Gets {
        @Override
        protected Optional<Integer> output() {
            return got < 1 ? Optional.empty() : Optional.of(1 / (got - 1));
        }
    }

    static final class GivesNull extends Gets {
        @Override
        protected Optional<Integer> output() {
            return got < 1 ? Optional.empty() : null;
        }
    }

    static final class ChangesInOutput extends Gets {
        @Override
        protected Optional<Integer> output() {
            got = 7;
            return Optional.empty();
        }
    }

    /** Puts out something in some phase only, or of one process. */
    static final class PutsOutLate extends Gets {
        @Override
        protected Optional<Integer> output() {
            return phase() == 40 ? Optional.of(99) : Optional.empty();
        }
    }

    static final class PutsOutAsSecond extends Gets {
        @Override
        protected Optional<Integer> output() {
            return id() == Pid.of(1) && x == 0 ? Optional.of(99) : Optional.empty();
        }
    }

    static Stream<Arguments> withoutOutput() {
        return Stream.of(
                Arguments.of(Protocol.of(ThrowsOutput::new, AuthorsCodeTest.<ThrowsOutput>onlyOutput()), "/ by zero"),
                Arguments.of(
                        Protocol.of(GivesNull::new, AuthorsCodeTest.<GivesNull>onlyOutput()),
                        "output() returns null; return Optional.empty() for no output"));
    }

    private static <P extends Gets> Specification<P> onlyOutput() {
        return spec -> {
            spec.property("what is put out was got", Consensus.agreement());
            spec.step("nothing is taken back", Consensus.irrevocability());
            spec.reachable("all put out", g -> g.forAll(p -> p.output().isPresent()));
        };
    }

    @ParameterizedTest
    @MethodSource("withoutOutput")
    void what_output_throws_is_a_finding(Protocol<?> protocol, String why) {
        for (ExplorationOptions options : List.of(
                ExplorationOptions.of(2), ExplorationOptions.of(2).withRounds(2).withoutReductions())) {
            Exploration exploration = Explorer.explore(protocol, options);

            assertThat(exploration).isInstanceOfSatisfying(Exploration.Refuted.class, refuted -> {
                assertThat(refuted.counterexamples())
                        .extracting(Counterexample::claim)
                        .containsExactly("definedness");
                Trace trace = refuted.counterexamples().get(0).trace();
                assertThat(trace.violation().orElseThrow().round()).isEqualTo(1);
                assertThat(trace.violation().orElseThrow().falsePart()).endsWith(": " + why);
                assertThat(Trace.execute(protocol, trace.schedule()).violation())
                        .isEqualTo(trace.violation());
            });
        }
    }

    @Test
    void an_output_that_changes_the_state_is_refused() {
        assertThatThrownBy(() -> Explorer.explore(Protocol.of(ChangesInOutput::new), ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage(
                        "ChangesInOutput.output() changed the state; output() reads the state, only update changes it");
    }

    static Stream<Protocol<?>> puttingOut() {
        return Stream.of(
                Protocol.of(PutsOutLate::new, spec -> spec.property("validity", Consensus.validity(p -> p.x))),
                Protocol.of(PutsOutAsSecond::new, spec -> spec.property("validity", Consensus.validity(p -> p.x))));
    }

    @ParameterizedTest
    @MethodSource("puttingOut")
    void what_is_put_out_late_or_by_one_process_is_not_overlooked(Protocol<?> protocol) {
        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))
                        .summary()
                        .claims()
                        .get(0)
                        .outcome())
                .isIn(ClaimResult.Outcome.REFUTED, ClaimResult.Outcome.NOT_REFUTED);
    }

    @Test
    void a_number_of_faults_that_states_hold_is_no_constant() {
        Protocol<Waits> protocol = Protocol.of(Waits::new, spec -> {
            spec.assume(PerRound.allButAtMost(p -> p.x));
            spec.property("who starts with 0 stays", (init, now) -> now.forAll(p -> init.at(p).x == p.x));
        });
        List<ClaimResult> plain = Explorer.explore(
                        protocol, ExplorationOptions.of(2).withRounds(3).withoutReductions())
                .summary()
                .claims();

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2).withRounds(3))
                        .summary()
                        .claims())
                .isEqualTo(plain);
        assertThat(plain.get(0).outcome()).isEqualTo(ClaimResult.Outcome.REFUTED);
    }
}
