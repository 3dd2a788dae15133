package dev.earshot.verifier.results;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.earshot.specs.Condition;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.OutputReading;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** No claim is proved of told results that the monitor finds false of one. Each claim here is true of computed results. */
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
        List<OutputReading> output = new ArrayList<>();
        RoundSystem system = Reader.create()
                .readWithRules(protocol, rule -> {}, output::add)
                .orElseThrow()
                .model();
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
        return new ResultProofs(system, output.get(0), CLAIM::equals, solver).holdsIfTold(CLAIM);
    }

    private static Optional<String> brokenInRun(Protocol<?> protocol) {
        return protocol.telling().harm().map(Telling.Harm::claim);
    }

    static Stream<Arguments> broken() {
        return Stream.of(
                arguments("a value that init sets", ofAll(OwnInput::new, p -> !p.done || p.x <= p.limit)),
                arguments("a condition that rounds write", ofAll(Limited::new, p -> !p.done || p.price <= p.limit)),
                arguments("the rest of a record", ofAll(Packed::new, p -> p.state.input() == p.x)),
                arguments("a field that is not needed", ofAll(TwoPaths::new, p -> !p.done || p.fast + p.slow == 2)),
                arguments(
                        "the same in a step",
                        told(
                                TwoPaths::new,
                                spec -> spec.step(
                                        CLAIM, (before, after) -> after.forAll(p -> !p.done || p.fast + p.slow == 2)))),
                arguments(
                        "code that throws",
                        ofAll(() -> new Buyer(true), p -> !p.decided() || Math.min(p.receipt.get(), 1) <= 1)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("broken")
    void what_a_run_breaks_is_not_proved(String how, Protocol<?> protocol) {
        assertThat(brokenInRun(protocol)).contains(CLAIM);
        assertThat(isProved(protocol, any -> true)).isFalse();
    }

    static Stream<Arguments> kept() {
        return Stream.of(
                arguments("the value", ofAll(Limited::new, p -> !p.done || p.price == 1)),
                arguments("a part of a record", ofAll(Packed::new, p -> !p.state.isDone() || p.state.value() == 1)),
                arguments("the output", ofAll(TwoPaths::new, p -> p.output().orElse(1) == 1)),
                arguments("a role", ofAll(Speaker::new, p -> p.learns == (p.position() < 2))),
                arguments("another field", ofAll(Speaker::new, p -> p.place == -1 || p.place == p.position())),
                arguments(
                        "code that is guarded", ofAll(() -> new Buyer(true), p -> !p.decided() || p.decision() == 1)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("kept")
    void what_telling_leaves_true_is_proved(String what, Protocol<?> protocol) {
        assertThat(brokenInRun(protocol)).isEmpty();
        assertThat(isProved(protocol, any -> true)).isTrue();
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

        assertThat(brokenInRun(protocol)).isEmpty();
        assertThat(isProved(protocol, any -> true)).isTrue();
        assertThat(isProved(protocol, isOfOneRound)).isFalse();
    }

    @Test
    void the_earlier_rounds_are_those_of_a_process_that_was_not_told() {
        for (Class<?> round : List.of(Buyer.Grant.class, Buyer.Buy.class)) {
            Protocol<Buyer> protocol = covered(false, round);

            assertThat(brokenInRun(protocol)).contains(CLAIM);
            assertThat(isProved(protocol, any -> true)).isFalse();
        }
    }
}
