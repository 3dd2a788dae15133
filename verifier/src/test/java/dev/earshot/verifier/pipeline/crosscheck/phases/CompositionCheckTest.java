package dev.earshot.verifier.pipeline.crosscheck.phases;

import static dev.earshot.verifier.pipeline.crosscheck.phases.PlantedCompositions.assuming;
import static dev.earshot.verifier.pipeline.crosscheck.phases.PlantedCompositions.renamed;
import static dev.earshot.verifier.pipeline.crosscheck.phases.PlantedCompositions.rewritten;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.ProofObligation.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The check accepts what is composed, and catches each planted fault under every seed that is tried. */
class CompositionCheckTest {
    private static final int SAMPLES = 48;
    private static final int SEEDS = 5;

    /** Has an opening of two rounds, and uses mailboxes, coins and the number of the phase. */
    static final class Mixer extends RoundProcess<Integer, Integer> {
        int stamp;
        int least;
        int heard;
        boolean heads;
        boolean headsBefore;

        @Override
        protected void init(Integer input) {
            least = input;
        }

        @Override
        protected List<Round<?>> openingRounds() {
            return List.of(new Count(), new Greet());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Toss(), new Divide());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(least);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.size();
            }
        }

        final class Greet extends Count {}

        final class Toss extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(least);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                stamp = phase();
                heard = in.size();
                headsBefore = heads;
                heads = coin();
                least = in.isEmpty() ? least : in.min();
            }
        }

        final class Divide extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(List.of(0).get(heard));
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.count(it -> it == 0);
            }
        }

        static final class Claims implements Specification<Mixer> {
            @Override
            public void specify(Spec<Mixer> spec) {
                spec.assume(PerRound.nonEmpty());
                spec.assume(ValueFaults.atMostAltered(p -> 1));
                spec.invariant("heard", g -> g.forAll(p -> p.heard > 0 || !g.alive(p)));
                spec.invariant("busy", g -> g.forAll(p -> p.heard > 0));
                spec.lemma("stays busy", (before, after) -> after.forAll(p -> p.heard > 0));
                spec.termination("ends")
                        .when(PerRound.complete())
                        .then()
                        .then()
                        .then("mixed", g -> g.forAll(p -> p.heads == p.headsBefore && p.stamp == 1 && p.least == 0));
            }
        }
    }

    private static final RoundSystem SYSTEM =
            Reader.create().read(Protocol.of(Mixer::new)).orElseThrow();
    private static final List<ComposedObligation> ALL = composed();

    private static List<ComposedObligation> composed() {
        ComposedObligations rule = new ComposedObligations(SYSTEM);
        return Obligations.of(SYSTEM).stream()
                .flatMap(each -> rule.of(each).stream())
                .toList();
    }

    private static ComposedObligation last(Predicate<ProofObligation> wanted) {
        return ALL.stream()
                .filter(each -> wanted.test(each.single()))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    private static Function field(String name) {
        return SYSTEM.functions().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private enum Fault {
        SHARED_HEARD_OF_SETS,
        SHARED_COINS,
        SHARED_ARRIVALS,
        SHARED_MAILBOX_RESULTS,
        NOBODY_DIES,
        MISSED_WRITE,
        WRONG_PHASE_IN_A_LONG_CHAIN,
        GOOD_ROUND_FOR_SAFETY,
        OWN_ASSUMPTIONS_FOR_SEND,
        OWN_RELATION_FOR_SEND,
        INVARIANT_AT_THE_END,
        LEMMA_FOR_ITSELF
    }

    private static ComposedObligation planted(Fault fault) {
        ComposedObligation link = last(it -> it.kind() == Kind.LINK);
        ComposedObligation kept = last(it -> it.claim().equals("heard"));
        ComposedObligation lemma =
                last(it -> it.kind() == Kind.KEPT && it.claim().equals("stays busy"));
        ComposedObligation busy = last(it -> it.claim().equals("busy"));
        ComposedObligation send = last(it -> it.origin() == OperationOrigin.SEND);
        ComposedPhase phase = link.phase();
        Premises premises = new Premises(SYSTEM);
        int divide = send.single().round();
        return switch (fault) {
            case SHARED_HEARD_OF_SETS -> shared(kept, 1, Vocabulary.HEARD);
            case SHARED_COINS -> shared(link, 2, phase.round(0).coins().get(0).function());
            case SHARED_ARRIVALS ->
                shared(
                        link,
                        2,
                        phase.round(0)
                                .arrival()
                                .orElseThrow()
                                .layout()
                                .functions()
                                .get(0));
            case SHARED_MAILBOX_RESULTS ->
                shared(link, 2, phase.round(0).operators().get(0).function());
            case NOBODY_DIES -> shared(kept, 1, Vocabulary.ALIVE);
            case MISSED_WRITE -> shared(send, 1, field("heard"));
            case WRONG_PHASE_IN_A_LONG_CHAIN ->
                rewritten(
                        link,
                        formula -> Rewriting.functions(formula).contains(phase.at(3, field("stamp")))
                                ? Vocabulary.atPhase(formula, Terms.sub(Vocabulary.phase(), Terms.integer(1)))
                                : formula);
            case GOOD_ROUND_FOR_SAFETY ->
                assuming(kept, phase.conditions(SYSTEM.terminations().get(0), 0));
            case OWN_ASSUMPTIONS_FOR_SEND ->
                assuming(send, List.of(phase.at(1, premises.environment(divide).get(0))));
            case OWN_RELATION_FOR_SEND -> assuming(send, List.of(phase.at(1, premises.relationOf(divide))));
            case INVARIANT_AT_THE_END -> assuming(busy, List.of(busy.sequent().goal()));
            case LEMMA_FOR_ITSELF -> assuming(lemma, List.of(lemma.sequent().goal()));
        };
    }

    /** The function has in this step the symbol that it has in the first. */
    private static ComposedObligation shared(ComposedObligation right, int step, Function function) {
        return renamed(right, right.phase().at(step, function), function);
    }

    @Test
    void every_composed_obligation_of_the_opening_the_phase_and_a_long_chain_passes() {
        assertThat(ALL)
                .map(ComposedObligation::phase)
                .map(it -> it.round(0).name())
                .contains("Count", "Toss");
        assertThat(new CompositionCheck(SYSTEM, 0, SAMPLES).run(ALL)).isEqualTo(ALL.size());
    }

    @ParameterizedTest
    @EnumSource
    void a_planted_fault_is_caught(Fault fault) {
        List<ComposedObligation> wrong = List.of(planted(fault));

        for (int seed = 0; seed < SEEDS; seed++) {
            CompositionCheck check = new CompositionCheck(SYSTEM, (long) seed * SAMPLES, SAMPLES);
            assertThatThrownBy(() -> check.run(wrong), "seed %d", seed).hasMessageContaining("is wrongly composed");
        }
    }
}
