package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Instances;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InvariantSuggestionsTest {
    /** Gets ready after a majority, and is done a round later. */
    static final class Stages extends RoundProcess<Boolean, Boolean> {
        boolean heard;
        boolean ready;
        boolean done;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Only extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                done = ready;
                heard = heard || !in.isEmpty();
                ready = ready || in.isMajority();
            }
        }
    }

    private static List<String> suggested(StateClaim<Stages> invariant, long effort) {
        Protocol<Stages> protocol = Protocol.of(Stages::new, spec -> spec.invariant("claimed", invariant));
        Prover prover = new Prover(Settings.USUAL);
        Session session = new Session(Reader.create().read(protocol).orElseThrow(), prover);
        return InvariantSuggestions.of(
                        protocol, Instances.of(protocol)::among, session, prover, Set.of("Only keeps: claimed"), effort)
                .statements();
    }

    @Test
    void the_missing_invariant_is_given_as_java() {
        assertThat(suggested(g -> g.forAll(p -> !p.done || p.heard), InvariantSuggestions.EFFORT))
                .containsExactly("""
                        spec.invariant("if ready, heard",
                                g -> g.forAll(p -> !p.ready || p.heard));""");
    }

    @Test
    void nothing_is_given_once_the_budget_is_spent() {
        assertThat(suggested(g -> g.forAll(p -> !p.done || p.heard), 2 * InferenceBudget.QUESTION))
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void nothing_is_given_for_a_claim_that_is_false_only_in_long_runs() {
        assertThat(suggested(g -> g.phase() < 35 || g.forAll(p -> !p.done), InvariantSuggestions.EFFORT))
                .isEmpty();
    }
}
