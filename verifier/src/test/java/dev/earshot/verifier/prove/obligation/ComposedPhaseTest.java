package dev.earshot.verifier.prove.obligation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ComposedPhaseTest {
    /** Each round notes the size of its mailbox and a coin. The first stamps the phase, and the last copies the stamp. */
    static final class Notes extends RoundProcess<Integer, Integer> {
        int stamp;
        int copy;
        int first;
        int second;
        boolean heads;
        boolean headsBefore;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Stamp(), new Copy());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Stamp extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                stamp = phase();
                first = in.size();
                headsBefore = heads;
                heads = coin();
            }
        }

        final class Copy extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                copy = stamp;
                second = in.size();
            }
        }
    }

    private final Prover prover = new Prover(Settings.USUAL);

    private static RoundSystem read(Specification<Notes> claims) {
        return Reader.create().read(Protocol.of(Notes::new, claims)).orElseThrow();
    }

    /** The last obligation, with its earlier rounds. */
    private static ComposedObligation last(Specification<Notes> claims) {
        RoundSystem system = read(claims);
        List<ProofObligation> all = Obligations.of(system);
        return new ComposedObligations(system).of(all.get(all.size() - 1)).orElseThrow();
    }

    private boolean isProved(Sequent sequent) {
        return prover.glance(sequent) instanceof Outcome.Proved;
    }

    private boolean isRefuted(Sequent sequent) {
        return prover.refute(sequent, 2) instanceof SearchResult.Found;
    }

    @Test
    void a_round_knows_what_the_round_before_it_wrote_and_nothing_outside_the_cone() {
        ComposedObligation it = last(spec -> spec.step(
                "copied", (before, after) -> after.forAll(p -> before.round() % 2 == 0 || p.copy == before.phase())));

        assertThat(isRefuted(it.single().alternatives().get(0))).isTrue();
        assertThat(isProved(it.sequent())).isTrue();
        assertThat(it.sequent().functions())
                .map(Function::name)
                .contains("stamp'", "copy'")
                .doesNotContain("stamp''", "first'", "second'", "heads'");
    }

    @Test
    void each_round_has_its_own_heard_of_sets_and_a_model_is_projected_onto_one() {
        ComposedObligation it = last(spec ->
                spec.invariant("alike", g -> g.forAll(p -> p.first == p.second)).after(Notes.Copy.class));

        Structure model = ((SearchResult.Found) prover.refute(it.complete(), 2)).structure();
        Structure last = it.phase().projected(model, it.step());

        Sequent single = it.single().alternatives().get(0);
        assertThat(single.hypotheses()).allMatch(each -> Evaluator.holds(each.formula(), last));
        assertThat(Evaluator.holds(single.goal().formula(), last)).isFalse();
    }

    @Test
    void good_rounds_go_on_into_the_next_phase_with_its_number_and_with_new_coins() {
        ComposedObligation numbered = last(spec -> spec.termination("ends")
                .then()
                .then()
                .then("the copy is old", g -> g.forAll(p -> p.copy + 1 == p.stamp && p.stamp == g.phase())));
        ComposedObligation tossed = last(spec -> spec.termination("ends")
                .then()
                .then()
                .then("the coin repeats", g -> g.forAll(p -> p.heads == p.headsBefore)));

        assertThat(isProved(numbered.sequent())).isTrue();
        assertThat(isRefuted(tossed.sequent())).isTrue();
    }

    @Test
    void only_its_own_termination_assumes_that_an_earlier_round_was_good() {
        RoundSystem system = read(spec -> {
            spec.termination("good")
                    .when(PerRound.complete())
                    .then()
                    .then("full", g -> g.forAll(p -> p.first == g.n()));
            spec.termination("any").then().then("full", g -> g.forAll(p -> p.first == g.n()));
            spec.invariant("always", g -> g.forAll(p -> p.first == g.n())).after(Notes.Copy.class);
        });
        ComposedObligations composed = new ComposedObligations(system);

        assertThat(Obligations.of(system).stream().flatMap(each -> composed.of(each).stream()))
                .filteredOn(each -> !isRefuted(each.sequent()))
                .map(each -> each.single().claim())
                .containsExactly("good");
    }

    @Test
    void the_live_fields_are_those_that_the_phase_reads_before_it_writes_them() {
        assertThat(ComposedPhase.of(read(spec -> {})).liveFields())
                .map(Function::name)
                .containsExactly("heads");
    }
}
