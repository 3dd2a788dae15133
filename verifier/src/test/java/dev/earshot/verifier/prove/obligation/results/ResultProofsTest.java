package dev.earshot.verifier.prove.obligation.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The prover, the explorer, the sampler and the cross-check agree on which claims a told result breaks. Each claim here is
 * true of computed results.
 */
@Tag("medium")
class ResultProofsTest {
    private static final String CLAIM = "the claim";

    /** Has an output of its own, and one round. */
    abstract static class Listener extends RoundProcess<Integer, Integer> {
        boolean done;

        abstract void heard(Mailbox<Integer> in);

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard(in);
            }
        }
    }

    /** Puts out its input, if that is 1. */
    static final class OwnInput extends Listener {
        int x;
        int limit;

        @Override
        protected void init(Integer input) {
            x = input;
            limit = input;
        }

        @Override
        protected Optional<Integer> output() {
            return done ? Optional.of(x) : Optional.empty();
        }

        @Override
        void heard(Mailbox<Integer> in) {
            done |= x == 1 && !in.isEmpty();
        }
    }

    /** Puts out 1 if its limit allows that. A round in which it hears nobody sets the limit. */
    static final class Limited extends Listener {
        int price;
        int limit;

        @Override
        protected void init(Integer input) {
            limit = input;
        }

        @Override
        protected Optional<Integer> output() {
            return done && price <= limit ? Optional.of(price) : Optional.empty();
        }

        @Override
        void heard(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                limit = 1;
            } else if (limit >= 1) {
                done = true;
                price = 1;
            }
        }
    }

    /** Keeps its output in a record, beside its input. */
    static final class Packed extends Listener {
        record State(boolean isDone, int value, int input) {}

        State state = new State(false, 0, 0);
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
            state = new State(false, 0, input);
        }

        @Override
        protected Optional<Integer> output() {
            return state.isDone() ? Optional.of(state.value()) : Optional.empty();
        }

        @Override
        void heard(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                state = new State(true, 1, x);
            }
        }
    }

    /** Puts out one of two fields that it sets together. */
    static final class TwoPaths extends Listener {
        int fast;
        int slow;
        boolean isFast;

        @Override
        protected void init(Integer input) {}

        @Override
        protected Optional<Integer> output() {
            return done ? Optional.of(isFast ? fast : slow) : Optional.empty();
        }

        @Override
        void heard(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                done = true;
                fast = 1;
                slow = 1;
                isFast = in.isComplete();
            }
        }
    }

    /** Only p0 puts out anything. Each process notes its own position when it hears somebody. */
    static final class Speaker extends Listener {
        boolean learns;
        int place = -1;

        @Override
        protected void init(Integer input) {
            learns = position() < 2;
        }

        @Override
        protected Optional<Integer> output() {
            return done && learns && position() == 0 ? Optional.of(1) : Optional.empty();
        }

        @Override
        void heard(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                done = true;
                place = position();
            }
        }
    }

    /** Decides 1 in the second of three rounds, if the first has granted credit. The third takes the credit away. */
    static final class Buyer extends DecidingProcess<Integer, Integer> {
        final boolean grantsAll;
        int credit;
        Optional<Integer> receipt = Optional.empty();

        Buyer(boolean grantsAll) {
            this.grantsAll = grantsAll;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Grant(), new Buy(), new Settle());
        }

        abstract static class Greeting extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }
        }

        final class Grant extends Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                credit = grantsAll || decided() || in.isMajority() ? 1 : 0;
            }
        }

        final class Buy extends Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                if (credit == 1 && in.isMajority()) {
                    decide(1);
                    receipt = Optional.of(0);
                }
            }
        }

        final class Settle extends Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                credit = 0;
            }
        }
    }

    /** Keeps what it has heard in collections of its own types, and puts out a record. */
    static final class Receipts extends RoundProcess<Integer, Receipts.Receipt> {
        record Receipt(int price) {}

        enum Step {
            PAID
        }

        final Set<Receipt> seen = new HashSet<>();
        final EnumSet<Step> steps = EnumSet.noneOf(Step.class);
        final EnumMap<Step, Receipt> bySteps = new EnumMap<>(Step.class);
        int limit;

        @Override
        protected void init(Integer input) {
            limit = input;
        }

        @Override
        protected Optional<Receipt> output() {
            return seen.contains(new Receipt(1)) ? Optional.of(new Receipt(1)) : Optional.empty();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pay());
        }

        final class Pay extends Buyer.Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                if (limit >= 1 && !in.isEmpty()) {
                    seen.add(new Receipt(1));
                    steps.add(Step.PAID);
                    bySteps.put(Step.PAID, new Receipt(1));
                }
            }
        }
    }

    /** Decides 2 once it has heard anybody, if it has two entries. After two rounds it gives up. */
    static final class Committer extends DecidingProcess<Integer, Integer> {
        final List<Boolean> synced = new ArrayList<>(List.of(true));
        int weight;
        boolean hasGivenUp;

        boolean hasSynced(int count) {
            for (int i = 0; i < count; i++) {
                if (!synced.get(i)) {
                    return false;
                }
            }
            return true;
        }

        @Override
        protected void init(Integer input) {
            weight = input > 0 ? 1 : Integer.MAX_VALUE;
            if (input > 0) {
                synced.add(true);
            }
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Commit());
        }

        final class Commit extends Buyer.Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                if (!hasGivenUp && synced.size() == 2 && !in.isEmpty()) {
                    decide(2);
                }
                hasGivenUp = phase() >= 1;
            }
        }
    }

    /** All decide in the second round. */
    static final class Punctual extends DecidingProcess<Integer, Integer> {
        boolean hasEnded;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait());
        }

        final class Wait extends Buyer.Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                if (phase() == 1) {
                    decide(1);
                    hasEnded = true;
                }
            }
        }
    }

    /** Decides its input in the second round of a phase, if all have sent that in the first. */
    static final class Unanimous extends DecidingProcess<Integer, Integer> {
        final boolean drifts;
        int x;
        boolean isSure;

        /** @param drifts whether a process forgets its input if it has not decided in the first phase */
        Unanimous(boolean drifts) {
            this.drifts = drifts;
        }

        @Override
        protected void init(Integer input) {
            x = input > 0 ? 1 : 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Compare(), new Conclude());
        }

        final class Compare extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                isSure = phase() == 0 && in.countOf(x) == n();
                if (drifts && phase() > 0 && !decided()) {
                    x = 0;
                }
            }
        }

        final class Conclude extends Buyer.Greeting {
            @Override
            public void update(Mailbox<Integer> in) {
                if (isSure && x > 0) {
                    decide(x);
                }
            }
        }
    }

    /** Decides at the start, if its input is positive. */
    static final class Prompt extends Listener {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
            done = input > 0;
        }

        @Override
        protected Optional<Integer> output() {
            return done ? Optional.of(1) : Optional.empty();
        }

        @Override
        void heard(Mailbox<Integer> in) {}
    }

    /** Puts out its input. */
    static final class Echo extends Listener {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.of(x);
        }

        @Override
        void heard(Mailbox<Integer> in) {}
    }

    static final class LateLimited extends Sequence<Integer, Integer, Echo, Limited> {
        LateLimited() {
            super(new Echo(), 1, new Limited());
        }
    }

    static final class LateCommitter extends Sequence<Integer, Integer, Echo, Committer> {
        LateCommitter() {
            super(new Echo(), 1, new Committer());
        }
    }

    /** Its result is not that of a part. */
    static final class Doubled extends Sequence<Integer, Integer, Echo, Committer> {
        Doubled() {
            super(new Echo(), 1, new Committer());
        }

        @Override
        protected Optional<Integer> output() {
            return super.output().isPresent() ? Optional.of(4) : Optional.empty();
        }
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> told(Supplier<P> maker, Specification<P> claim) {
        return Protocol.of(maker, spec -> {
            claim.specify(spec);
            spec.allowTelling();
        });
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> ofAll(Supplier<P> maker, Condition<P> claim) {
        return told(maker, spec -> spec.invariant(CLAIM, g -> g.forAll(claim)));
    }

    /** @param isTried tells the sequents that the prover is given */
    private static boolean isProved(Protocol<?> protocol, Predicate<Sequent> isTried) {
        return proofs(protocol, isTried).holdsIfTold(CLAIM, () -> false);
    }

    private static ResultProofs proofs(Protocol<?> protocol, Predicate<Sequent> isTried) {
        List<OutputReading> output = new ArrayList<>();
        RoundSystem system =
                Reader.create().readWithRules(protocol, rule -> {}, output::add).orElseThrow();
        Prover prover = new Prover(ToyBudget.options().proving());
        ResultProofs.Solver solver = new ResultProofs.Solver() {
            @Override
            public boolean provesAtOnce(Sequent sequent) {
                return isTried.test(sequent) && prover.glance(sequent) instanceof Outcome.Proved;
            }

            @Override
            public boolean proves(Sequent sequent) {
                return isTried.test(sequent)
                        && prover.prove(prover.searched(List.of(sequent), 1).get(0), Prover.Patience.LITTLE)
                                instanceof Outcome.Proved;
            }
        };
        return new ResultProofs(system, output.get(0), CLAIM::equals, solver);
    }

    /** What each engine that executes the code says is false. */
    private static <P extends RoundProcess<?, ?>> List<Optional<Trace>> runsAgainst(Protocol<P> protocol) {
        Optional<Trace> explored = Explorer.explore(
                                protocol, ExplorationOptions.of(3).withRounds(4).withThreads(1))
                        instanceof Exploration.Refuted refuted
                ? Optional.of(refuted.counterexamples().get(0).trace())
                : Optional.empty();
        return List.of(
                explored,
                Sampler.of(protocol, 3).runs(100).sample().failure(),
                new ToldRunSearch<>(n -> Optional.of(protocol), 0, () -> false).against(Set.of(CLAIM)));
    }

    private static void assertBroken(Protocol<?> protocol) {
        assertThat(runsAgainst(protocol)).allSatisfy(found -> {
            Violation violation = found.orElseThrow().violation().orElseThrow();
            assertThat(violation.claim()).startsWith(CLAIM);
            assertThat(violation.falsePart()).matches("false once p.* the forwarded decision .*");
            assertThat(Trace.execute(protocol, found.get().schedule(), violation.claim())
                            .violation())
                    .isPresent();
        });
        assertThat(isProved(protocol, any -> true)).isFalse();
    }

    private static void assertKept(Protocol<?> protocol) {
        assertThat(runsAgainst(protocol)).containsOnly(Optional.empty());
        assertThat(protocol.telling().results().gap()).isEmpty();
        assertThat(isProved(protocol, any -> true)).isTrue();
    }

    /** The claim holds where the told process is in the round of its teller. The sample finds one that lags. */
    private static void assertBrokenOnlyByLagging(Protocol<?> protocol, String field) {
        assertThat(runsAgainst(protocol)).map(Optional::isPresent).containsExactly(false, true, false);
        assertThat(isProved(protocol, any -> true)).isTrue();
        assertThat(proofs(protocol, any -> true).laggingRead(CLAIM, false)).contains("the field " + field);
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> inStep(Supplier<P> maker, PairClaim<P> claim) {
        return told(maker, spec -> spec.step(CLAIM, claim));
    }

    static Stream<Arguments> broken() {
        return Stream.of(
                arguments(
                        "a value that init sets",
                        ofAll(OwnInput::new, p -> p.output().orElse(p.limit) <= p.limit)),
                arguments(
                        "a condition inside output()",
                        ofAll(Limited::new, p -> p.output().orElse(p.limit) <= p.limit)),
                arguments(
                        "the output beside its fields",
                        ofAll(TwoPaths::new, p -> p.output().isPresent() == p.done)),
                arguments(
                        "the same in a step",
                        inStep(
                                TwoPaths::new,
                                (before, after) -> after.forAll(p -> p.output().isEmpty() || p.done))),
                arguments(
                        "validity in a step",
                        inStep(Speaker::new, Consensus.validity(p -> p.output().isPresent() ? 0 : 1))),
                arguments("a method reference", told(Speaker::new, spec -> {
                    spec.invariant(CLAIM, g -> g.count(p -> p.output().isPresent()) <= g.distinct(Speaker::output));
                })),
                arguments(
                        "records of the author",
                        ofAll(
                                Receipts::new,
                                p -> p.output().isEmpty() || p.output().get().price() <= p.limit)),
                arguments(
                        "code that throws",
                        ofAll(() -> new Buyer(true), p -> !p.decided() || Math.min(p.receipt.get(), 1) <= 1)),
                arguments("a loop beyond its list", told(Committer::new, spec -> {
                    spec.invariant("all is synced", g -> g.forAll(p -> !p.synced.contains(false)));
                    spec.property(CLAIM, g -> g.forAll(p -> !p.decided() || p.hasSynced(p.decision())));
                })),
                arguments("an overflow", told(Committer::new, spec -> {
                    spec.invariant("weights are positive", g -> g.forAll(p -> p.weight > 0));
                    spec.property(CLAIM, g -> g.forAll(p -> !p.decided() || p.weight + 1 > 0));
                })),
                arguments(
                        "a result that comes late",
                        inStep(
                                Committer::new,
                                (before, after) -> before.forAll(p ->
                                        p.decided() || !after.at(p).decided() || before.exists(q -> !q.hasGivenUp)))),
                arguments("the goal of a termination", told(Committer::new, spec -> {
                    spec.termination(CLAIM)
                            .when(PerRound.complete())
                            .then("the short are left", g -> g.forAll(p -> p.synced.size() == 2 || !p.decided()));
                })),
                arguments(
                        "the output of a second part",
                        ofAll(
                                LateLimited::new,
                                p -> !p.handedOver()
                                        || p.second().output().orElse(p.second().limit) <= p.second().limit)),
                arguments(
                        "the decision of a second part",
                        ofAll(
                                LateCommitter::new,
                                p -> !p.handedOver() || !p.second().decided() || p.first().x > 0)),
                arguments(
                        "the output of a sequence",
                        ofAll(Doubled::new, p -> p.output().isEmpty() || p.first().x > 0)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("broken")
    void what_a_told_result_breaks_is_found_by_every_engine_and_not_proved(String how, Protocol<?> protocol) {
        assertBroken(protocol);
    }

    static Stream<Arguments> kept() {
        return Stream.of(
                arguments("the output", ofAll(TwoPaths::new, p -> p.output().orElse(1) == 1)),
                arguments("a role", ofAll(Speaker::new, p -> p.learns == (p.position() < 2))),
                arguments("another field", ofAll(Speaker::new, p -> p.place == -1 || p.place == p.position())),
                arguments(
                        "the fields imply the output",
                        ofAll(TwoPaths::new, p -> !p.done || p.output().isPresent())),
                arguments("code that is guarded", ofAll(() -> new Buyer(true), p -> !p.decided() || p.decision() == 1)),
                arguments(
                        "a decision that is not the result",
                        ofAll(Doubled::new, p -> !p.handedOver() || !p.second().decided() || p.first().x > 0)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("kept")
    void what_telling_leaves_true_is_proved(String what, Protocol<?> protocol) {
        assertKept(protocol);
    }

    @Test
    void a_process_that_lags_is_told_before_the_round_in_which_all_decide() {
        assertBrokenOnlyByLagging(ofAll(Punctual::new, p -> !p.decided() || p.hasEnded), "hasEnded");
    }

    static Stream<Arguments> aboutFields() {
        return Stream.of(
                arguments("a value that init sets", ofAll(OwnInput::new, p -> !p.done || p.x <= p.limit)),
                arguments("a condition that rounds write", ofAll(Limited::new, p -> !p.done || p.price <= p.limit)),
                arguments("the rest of a record", ofAll(Packed::new, p -> p.state.input() == p.x)),
                arguments("a field that is not needed", ofAll(TwoPaths::new, p -> !p.done || p.fast + p.slow == 2)),
                arguments(
                        "the same in a step",
                        inStep(TwoPaths::new, (before, after) -> after.forAll(p -> !p.done || p.fast + p.slow == 2))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("aboutFields")
    void a_claim_about_the_fields_behind_an_output_is_proved(String what, Protocol<?> protocol) {
        assertKept(protocol);
    }

    private static PairClaim<Unanimous> ofNewDecisions(Condition<Unanimous> claim) {
        return (before, after) -> after.forAll(p -> before.at(p).decided() || !p.decided() || claim.holds(p));
    }

    static Stream<Arguments> inductive() {
        Supplier<Unanimous> steady = () -> new Unanimous(false);
        return Stream.of(
                arguments("a new decision", inStep(steady, ofNewDecisions(p -> p.decision() > 0))),
                arguments("a new decision beside a field", inStep(steady, ofNewDecisions(p -> p.decision() == p.x))),
                arguments("an invariant", ofAll(steady, p -> !p.decided() || p.decision() == p.x)),
                arguments("an invariant of one round", told(steady, spec -> {
                    spec.invariant(CLAIM, g -> g.forAll(p -> !p.decided() || p.decision() == p.x))
                            .after(Unanimous.Conclude.class);
                })));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("inductive")
    void what_no_invariant_says_of_an_old_decision_is_shown_by_induction(String what, Protocol<?> protocol) {
        assertKept(protocol);
        assertThat(isProved(protocol, sequent -> !sequent.name().startsWith("telling keeps")))
                .isFalse();
    }

    @Test
    void that_induction_covers_the_initial_state() {
        assertBroken(ofAll(Prompt::new, p -> p.output().isEmpty() || p.x > 0));
    }

    @Test
    void and_the_rounds_after_the_last_decision() {
        Supplier<Unanimous> drifting = () -> new Unanimous(true);

        for (Protocol<Unanimous> protocol : List.of(
                ofAll(drifting, p -> !p.decided() || p.decision() == p.x),
                inStep(drifting, ofNewDecisions(p -> p.decision() == p.x)))) {
            assertThat(runsAgainst(protocol)).anyMatch(Optional::isPresent);
            assertThat(isProved(protocol, any -> true)).isFalse();
        }
    }

    @Test
    void a_step_is_not_proved_just_because_telling_alone_keeps_it() {
        assertBroken(inStep(
                Committer::new,
                (before, after) -> before.forAll(p -> p.hasGivenUp == after.at(p).hasGivenUp
                        || p.decided()
                        || !after.at(p).decided()
                        || p.synced.size() == 2)));
    }

    @Test
    void the_explorer_keeps_a_round_number_that_only_a_told_result_makes_a_claim_ask_for() {
        Protocol<TwoPaths> protocol = told(
                TwoPaths::new,
                spec -> spec.property(CLAIM, g -> g.forAll(p -> p.output().isEmpty() || p.done || g.round() < 3)));

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(3))).isInstanceOf(Exploration.Refuted.class);
    }

    @Test
    void a_claim_that_cannot_be_copied_is_named_and_refutes_nothing() {
        Predicate<TwoPaths> isComputed = p -> p.output().isEmpty() || p.done;
        Protocol<TwoPaths> protocol = ofAll(TwoPaths::new, p -> isComputed.test(p));

        Exploration found = Explorer.explore(protocol, ExplorationOptions.of(2));

        assertThat(found).isNotInstanceOf(Exploration.Refuted.class);
        assertThat(found.summary().notes())
                .anyMatch(note -> note.startsWith(
                        "\"the claim\" was not checked on forwarded decisions: that" + " takes a copy of"));
    }

    private static Protocol<Buyer> covered(boolean grantsAll, Class<?> after) {
        return told(
                () -> new Buyer(grantsAll),
                spec -> spec.invariant(CLAIM, g -> g.forAll(p -> !p.decided() || p.credit == 1))
                        .after(after));
    }

    @Test
    void a_proof_may_use_the_earlier_rounds_of_the_phase() {
        Protocol<Buyer> protocol = covered(true, Buyer.Buy.class);
        Predicate<Sequent> isOfOneRound = sequent ->
                sequent.hypotheses().stream().noneMatch(it -> it.label().equals("round Grant"));

        assertBrokenOnlyByLagging(protocol, "credit");
        assertThat(isProved(protocol, isOfOneRound)).isFalse();
    }

    @Test
    void the_earlier_rounds_are_those_of_a_process_that_was_not_told() {
        for (Class<?> round : List.of(Buyer.Grant.class, Buyer.Buy.class)) {
            assertBroken(covered(false, round));
        }
    }
}
