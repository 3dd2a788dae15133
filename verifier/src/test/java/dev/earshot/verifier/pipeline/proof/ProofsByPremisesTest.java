package dev.earshot.verifier.pipeline.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProofsByPremisesTest {
    /** Moves a count from one field to another. */
    static final class Shift extends DecidingProcess<Integer, Integer> {
        int now;
        int before;
        int fixed;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Move());
        }

        final class Move extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                before = now;
                now = in.size();
            }
        }
    }

    private final Prover prover = new Prover(Settings.USUAL);
    private final ProofStore store = ProofStore.inMemory();

    /** One verification, with its obligation that {@code before} stays at least 0. */
    private final class Version {
        final ObligationForm form;
        final ProofsByPremises proofs;

        Version(int leastNow, int mostFixed) {
            Protocol<Shift> protocol = Protocol.of(Shift::new, spec -> {
                spec.invariant("now", g -> g.forAll(p -> p.now >= leastNow));
                spec.invariant("fixed", g -> g.forAll(p -> p.fixed <= mostFixed));
                spec.invariant("before", g -> g.forAll(p -> p.before >= 0));
            });
            Session session = new Session(Reader.create().read(protocol).orElseThrow(), prover);
            form = new ObligationForm(session.proofObligations().stream()
                    .filter(it -> it.name().equals("Move keeps: before"))
                    .findFirst()
                    .orElseThrow());
            proofs = new ProofsByPremises(session, prover, Settings.USUAL, new TaskResultCache(store, () -> false));
        }

        boolean isFound() {
            return proofs.find(form).isPresent();
        }
    }

    private Outcome.Proved costlyProof(Sequent sequent) {
        return new Outcome.Proved(1_000_000, ((Outcome.Proved) prover.proveForAll(sequent)).certificate());
    }

    @Test
    void a_narrowed_proof_outlasts_an_edit_of_only_those_premises_that_it_has_not_used() {
        Version first = new Version(0, 1);
        Outcome.Proved proof = costlyProof(first.form.sequent());
        first.proofs.keep(first.form, proof);
        assertThat(new Version(0, 1).isFound()).isTrue();
        assertThat(new Version(0, 2).isFound()).isFalse();

        first.proofs.narrow(first.form, proof);

        assertThat(new Version(0, 2).isFound()).isTrue();
        assertThat(new Version(-1, 1).isFound()).isFalse();
    }

    @Test
    void a_core_that_lacks_a_needed_premise_stores_nothing() {
        Version first = new Version(0, 1);

        first.proofs.narrow(first.form, costlyProof(first.form.sequent().withGoal("true", Literal.TRUE)));

        assertThat(new Version(-1, 1).isFound()).isFalse();
    }
}
