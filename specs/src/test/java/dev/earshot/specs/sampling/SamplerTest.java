package dev.earshot.specs.sampling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyCounting;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SamplerTest {
    private static Stream<Protocol<?>> right() {
        return Stream.of(
                Protocol.of(() -> new ToyOneThirdRule<Integer>()),
                Protocol.of(() -> new ToyUniformVoting<Integer>()),
                Protocol.of(() -> new ToyLastVoting<Integer>()),
                Protocol.of(() -> new ToyBenOr()),
                Protocol.of(() -> new ToyFloodMin(1)));
    }

    private static Stream<Protocol<?>> broken() {
        return Stream.of(
                Protocol.of(() -> new ToyOneThirdRule<Integer>(3, 3)),
                Protocol.of(() -> new ToyUniformVoting<Integer>(true)),
                Protocol.of(() -> new ToyLastVoting<Integer>(true)),
                Protocol.of(() -> new ToyBenOr(2)),
                Protocol.of(() -> new ToyFloodMin(1, 0)));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("right")
    void claims_of_a_right_algorithm_hold_and_all_it_says_is_reachable_is_reached(Protocol<?> protocol) {
        assertRight(protocol, 2, 3);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("right")
    void so_it_is_in_larger_groups(Protocol<?> protocol) {
        assertRight(protocol, 4, 5);
    }

    private void assertRight(Protocol<?> protocol, int from, int to) {
        for (int n = from; n <= to; n++) {
            Sample sample = Sampler.of(protocol, n).runs(300).sample();

            assertThat(sample.failure()).isEmpty();
            assertThat(sample.runs()).isEqualTo(300);
            assertThat(sample.reached()).containsExactly("some process decides");
            assertThat(sample.unreached()).isEmpty();
            assertThat(sample.terminations()).allSatisfy(termination -> {
                assertThat(termination.times()).isGreaterThan(200);
                assertThat(termination.times() + termination.notStarted()).isEqualTo(300);
                assertThat(termination.obstacle()).isEmpty();
            });
        }
    }

    @Test
    void progress_is_told_after_each_run_and_changes_nothing() {
        Sampler<ToyBenOr> sampler =
                Sampler.of(Protocol.of(() -> new ToyBenOr()), 3).runs(5);
        List<Integer> told = new ArrayList<>();

        assertThat(sampler.sample(told::add)).isEqualTo(sampler.sample());
        assertThat(told).containsExactly(1, 2, 3, 4, 5);
    }

    @ParameterizedTest
    @MethodSource("broken")
    void a_broken_algorithm_is_found_out_and_the_run_can_be_replayed(Protocol<?> protocol) {
        Sample sample = Sampler.of(protocol, 3).runs(20_000).seed(1).sample();

        assertThat(sample.failure()).isPresent();
        Trace found = sample.failure().get();
        Trace again = Trace.execute(protocol, found.schedule());
        assertThat(again).isEqualTo(found);
    }

    @Test
    void the_seed_decides_the_runs() {
        Protocol<ToyBenOr> broken = Protocol.of(() -> new ToyBenOr(2));

        Sample first = Sampler.of(broken, 3).runs(20_000).seed(5).sample();
        Sample second = Sampler.of(broken, 3).runs(20_000).seed(5).sample();
        Sample other = Sampler.of(broken, 3).runs(20_000).seed(6).sample();

        assertThat(second).isEqualTo(first);
        assertThat(other).isNotEqualTo(first);
    }

    @Tag("medium")
    @Test
    void a_waiting_algorithm_breaks_outside_its_assumption() {
        Protocol<ToyUniformVoting<Integer>> waiting = Protocol.of(() -> new ToyUniformVoting<Integer>());

        assertThat(Sampler.of(waiting, 3).runs(2000).sample().failure()).isEmpty();
        assertThat(Sampler.of(waiting, 3)
                        .runs(2000)
                        .under(PerRound.nonEmpty())
                        .sample()
                        .failure())
                .hasValueSatisfying(trace ->
                        assertThat(trace.violation().orElseThrow().place()).startsWith("ToyUniformVoting.java:"));
    }

    @Test
    void code_that_throws_is_a_violation_of_definedness() {
        Protocol<ToyUniformVoting<Integer>> waiting = Protocol.of(() -> new ToyUniformVoting<Integer>());

        Trace trace = Sampler.of(waiting, 2)
                .under(PerRound.uniform())
                .sample()
                .failure()
                .orElseThrow();

        assertThat(trace.violation().orElseThrow().claim()).isEqualTo(Violation.DEFINEDNESS);
        assertThat(trace.violation().orElseThrow().falsePart())
                .contains("ToyUniformVoting.", ".update of p0 in round ", " of an empty mailbox");
    }

    @Test
    void an_output_that_throws_is_a_violation_of_definedness() {
        Protocol<ToyCounting> protocol = Protocol.of(() -> new ToyCounting(ToyCounting.Place.NO_OUTPUT));

        Trace trace = Sampler.of(protocol, 2).sample().failure().orElseThrow();

        assertThat(trace.violation().orElseThrow().claim()).isEqualTo(Violation.DEFINEDNESS);
        assertThat(trace.violation().orElseThrow().round()).isEqualTo(1);
        assertThat(trace.violation().orElseThrow().falsePart())
                .isEqualTo("ToyCounting.Step.output of p0 after round 1 threw NullPointerException: output()"
                        + " returns null; return Optional.empty() for no output");
        assertThat(Trace.execute(protocol, trace.schedule())).isEqualTo(trace);
        assertThat(Trace.execute(protocol, trace.schedule(), "counts once").violation())
                .as("where another claim is asked for")
                .isEmpty();
    }

    /** Does something in {@code enough}, which no lock-step round calls. */
    static final class Impatient extends RoundProcess<Integer, Integer> {
        private final boolean throwing;
        private int asked;

        Impatient(boolean throwing) {
            this.throwing = throwing;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        private final class Wait extends Round<Pid> {
            @Override
            public void send(Outbox<Pid> out) {
                out.broadcast(id());
            }

            @Override
            public void update(Mailbox<Pid> in) {}

            @Override
            public boolean enough(Mailbox<Pid> in) {
                asked += throwing ? 0 : 1;
                return throwing && in.from(Pid.of(1)).equals(id());
            }
        }
    }

    @Test
    void processes_are_asked_whether_they_heard_enough_as_engines_do() {
        Protocol<Impatient> throwing = Protocol.of(() -> new Impatient(true));
        Protocol<Impatient> writing = Protocol.of(() -> new Impatient(false));

        assertThatThrownBy(() -> Sampler.of(throwing, 2).sample())
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("Impatient.Wait.enough of p0 threw ")
                .hasMessageEndingWith(" after hearing {0}; enough() must accept any subset of the messages");
        assertThatThrownBy(() -> Sampler.of(writing, 2).sample())
                .isInstanceOf(ProtocolException.class)
                .hasMessage(
                        "Impatient.Wait.enough of p0 changed field asked; enough() reads the state, only update changes"
                                + " it");
    }

    @Test
    void a_claim_that_breaks_once_and_not_again_shows_code_that_is_no_function_of_its_state() {
        Protocol<ToyCounting> protocol = Protocol.of(() -> new ToyCounting(ToyCounting.Place.CLAIM));
        ToyCounting.restart();

        Trace trace = Sampler.of(protocol, 2).sample().failure().orElseThrow();

        assertThat(trace.violation().orElseThrow().isIndeterminate()).isTrue();
        assertThat(trace.violation().orElseThrow().falsePart())
                .isEqualTo("the code is not a function of its state: after 0 rounds \"counts once\" breaks in the"
                        + " run, and no claim breaks when it is executed again, with the same inputs, messages and"
                        + " coins; use only the process's state, its messages and coin(), and no clock, random"
                        + " numbers or shared objects");
        assertThat(Shrinker.of(protocol).shrink(trace)).isEqualTo(trace);
    }

    @Test
    void a_claim_that_good_phases_do_not_lead_to_is_reported_and_replayed() {
        Protocol<ToyOneThirdRule<Integer>> protocol = protocol(phases ->
                phases.when(PerRound.uniformMoreThan(1, 3)).then("all decided", g -> g.forAll(p -> p.decided)));

        Trace trace = Sampler.of(protocol, 3).sample().failure().orElseThrow();

        assertThat(trace.violation().orElseThrow().claim()).isEqualTo("all decide: all decided");
        assertThat(trace.violation().orElseThrow().witnesses()).hasSize(1);
        assertThat(trace.violation().orElseThrow().place()).startsWith("SamplerTest.java:");
        assertThat(Trace.execute(protocol, trace.schedule())).isEqualTo(trace);
    }

    @Test
    void conditions_that_no_heard_of_sets_satisfy_are_told() {
        Protocol<ToyOneThirdRule<Integer>> protocol = protocol(phases -> phases.when(PerRound.complete())
                .when("p0 hears nobody", g -> g.heardCount(g.at(Pid.of(0))) == 0)
                .then("anything", g -> true));

        Sample sample = Sampler.of(protocol, 3).runs(10).sample();

        assertThat(sample.terminations())
                .isEqualTo(List.of(new Sample.Exercised(
                        "all decide",
                        0,
                        0,
                        10,
                        Optional.of("no heard-of sets found for round 1 of 1, under \"complete\" and"
                                + " \"p0 hears nobody\""))));
    }

    @Test
    void what_is_never_reached_is_told() {
        Protocol<ToyOneThirdRule<Integer>> protocol =
                Protocol.of(() -> new ToyOneThirdRule<Integer>(), (Spec<ToyOneThirdRule<Integer>> spec) -> {
                    spec.reachable("the start", g -> g.round() == 0);
                    spec.reachable("nothing like this", g -> g.exists(p -> p.x == 7));
                });

        Sample sample = Sampler.of(protocol, 3).runs(10).sample();

        assertThat(sample.reached()).containsExactly("the start");
        assertThat(sample.unreached()).containsExactly("nothing like this");
    }

    @Test
    void a_claim_is_known_to_hold_in_as_many_states_as_it_speaks_of() {
        Protocol<ToyUniformVoting<Integer>> protocol =
                Protocol.of(() -> new ToyUniformVoting<Integer>(), (Spec<ToyUniformVoting<Integer>> spec) -> {
                    spec.assume(PerRound.majority());
                    spec.invariant("always", g -> true);
                    spec.invariant("after the first", g -> true).after(ToyUniformVoting.Propose.class);
                    spec.invariant("after the last", g -> true).after(ToyUniformVoting.Commit.class);
                    spec.step("step", (before, after) -> true);
                    spec.property("since the start", (initial, now) -> true);
                    spec.reachable("start", g -> true);
                });

        assertThat(Sampler.of(protocol, 2).runs(10).rounds(3).sample().held())
                .isEqualTo(Map.of(
                        "always",
                        40L,
                        "after the first",
                        20L,
                        "after the last",
                        20L,
                        "step",
                        30L,
                        "since the start",
                        40L));
        assertThat(Sampler.of(protocol, 2).runs(10).rounds(0).sample().held())
                .isEqualTo(Map.of(
                        "always",
                        10L,
                        "after the first",
                        0L,
                        "after the last",
                        10L,
                        "step",
                        0L,
                        "since the start",
                        10L));
    }

    /** Says that it draws complete sets, and draws empty ones. */
    private record Misdrawn<P>() implements RoundPredicate<P> {
        @Override
        public String name() {
            return "misdrawn";
        }

        @Override
        public String source() {
            return "nowhere";
        }

        @Override
        public StateClaim<P> claim() {
            return g -> g.forAll(p -> g.heardCount(p) == g.n());
        }

        @Override
        public HeardOfSets sample(Global<P> before, RandomGenerator random) {
            return HeardOfSets.of(Collections.nCopies(before.n(), PidSet.empty()));
        }
    }

    @Test
    void good_phases_that_were_none_to_the_watch_do_not_count_as_exercised() {
        Protocol<ToyOneThirdRule<Integer>> protocol =
                protocol(phases -> phases.when(new Misdrawn<>()).then("nothing like this", g -> false));

        Sample sample = Sampler.of(protocol, 2).runs(10).rounds(0).sample();

        assertThat(sample.failure()).isEmpty();
        assertThat(sample.terminations())
                .isEqualTo(List.of(new Sample.Exercised(
                        "all decide",
                        0,
                        0,
                        10,
                        Optional.of("the generated heard-of sets do not satisfy the condition"))));
    }

    @Test
    void assumptions_that_nothing_satisfies_stop_the_sampling() {
        Protocol<ToyOneThirdRule<Integer>> protocol =
                Protocol.of(() -> new ToyOneThirdRule<Integer>(), (Spec<ToyOneThirdRule<Integer>> spec) -> {
                    spec.assume(PerRound.majority());
                    spec.assume("nobody hears anybody", g -> g.forAll(p -> g.heardCount(p) == 0));
                });

        assertThatThrownBy(() -> Sampler.of(protocol, 3).sample())
                .isInstanceOf(ProtocolException.class)
                .hasMessage("no heard-of sets found for round 0 of ToyOneThirdRule among 3 in 200 tries, under"
                        + " \"majority\" and \"nobody hears anybody\"; name a predicate that can generate"
                        + " them, or weaken the condition");
    }

    @Test
    void several_assumptions_hold_together() {
        Protocol<ToyOneThirdRule<Integer>> protocol =
                Protocol.of(() -> new ToyOneThirdRule<Integer>(), (Spec<ToyOneThirdRule<Integer>> spec) -> {
                    spec.assume("nobody hears all", g -> g.forAll(p -> g.heardCount(p) < g.n()));
                    spec.assume(PerRound.majority());
                    spec.step(
                            "seen",
                            (before, after) ->
                                    before.forAll(p -> before.heardCount(p) == 3 || before.heardCount(p) == 4));
                });

        assertThat(Sampler.of(protocol, 5).runs(100).sample().failure()).isEmpty();
    }

    @Test
    void groups_that_the_algorithm_is_not_for_are_refused() {
        assertThatThrownBy(() -> Sampler.of(Protocol.of(() -> new ToyFloodMin(3)), 3))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("ToyFloodMin cannot run in this group: fewer than n crash (n = 3, f = 3)");
        assertThatThrownBy(() -> Sampler.of(Protocol.of(() -> new ToyFloodMin(0)), 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("0 processes asked for; at least 1");
    }

    private static Protocol<ToyOneThirdRule<Integer>> protocol(
            Consumer<GoodPhases<ToyOneThirdRule<Integer>>> termination) {
        return Protocol.of(
                () -> new ToyOneThirdRule<Integer>(),
                (Spec<ToyOneThirdRule<Integer>> spec) -> termination.accept(spec.termination("all decide")));
    }
}
