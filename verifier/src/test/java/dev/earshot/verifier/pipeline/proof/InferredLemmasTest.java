package dev.earshot.verifier.pipeline.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.prove.cache.StoredTerm;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InferredLemmasTest {
    static final class Opened extends DecidingProcess<Integer, Integer> {
        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> openingRounds() {
            return List.of(new Open());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Again());
        }

        class Open extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                decide(0);
            }
        }

        final class Again extends Open {}
    }

    @Test
    void the_last_round_leads_back_to_the_place_after_the_opening() {
        StoredTerm any = StoredTerm.of(Literal.TRUE);
        InferredLemmas lemmas = new InferredLemmas(
                List.of(
                        new InferredLemmas.Invariant("early", false, Map.of(0, any), List.of()),
                        new InferredLemmas.Invariant("late", false, Map.of(1, any), List.of())),
                List.of(),
                List.of());

        assertThat(lemmas.rounds(Reader.create().read(Protocol.of(Opened::new)).orElseThrow()))
                .isEqualTo(Map.of("early", "at the start", "late", "after Open and Again"));
    }

    @Test
    void joined_lemmas_have_the_statements_of_all_invariants_before_those_of_the_steps() {
        InferredLemmas both = lemmas("first").and(lemmas("second"));

        assertThat(both.statements()).containsExactly("first", "second", "step first", "step second");
        assertThat(both.steps()).hasSize(2);
        assertThat(both.withoutSteps().statements()).containsExactly("first", "second");
    }

    private static InferredLemmas lemmas(String name) {
        Map<Integer, StoredTerm> at = Map.of(0, StoredTerm.of(Literal.TRUE));
        return new InferredLemmas(
                List.of(new InferredLemmas.Invariant(name, false, at, List.of())),
                List.of(new InferredLemmas.Step(0, 0, at, List.of())),
                List.of(name, "step " + name));
    }
}
