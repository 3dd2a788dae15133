package dev.earshot.verifier.pipeline.crosscheck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.pipeline.proof.PlantedProofs;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A wrong proof that the running code contradicts is a fault of Earshot, which leaves no proof standing. */
class OverruledProofTest {
    private static final String CLAIM = "planted";
    private static final Options OPTIONS = ToyBudget.options(10);

    /** Its {@code copied} stays 0 in every run, but only because {@code never} does. */
    static final class Echo extends RoundProcess<Integer, Integer> {
        int heard;
        int never;
        int copied;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.size();
                copied = never;
            }
        }
    }

    private static final Specification<Echo> TRUE_BUT_NOT_INDUCTIVE =
            spec -> spec.invariant(CLAIM, g -> g.forAll(p -> p.copied == 0));

    private static ProofStore withWrongProofs(Specification<Echo> claims) {
        ProofStore store = ProofStore.inMemory();
        PlantedProofs.store(Protocol.of(Echo::new, claims), CLAIM, OPTIONS, store);
        return store;
    }

    private static Report verified(Specification<Echo> claims, ProofStore store) {
        return new Verifier(OPTIONS, Progress.none(), Reader.create(), store)
                .inferring(false)
                .verify(Protocol.of(Echo::new, claims));
    }

    private static Verdict verdict(Report report) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals(CLAIM))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Test
    void a_step_that_overrules_a_proof_ends_the_verification_and_the_next_one_from_its_store() {
        ProofStore store = withWrongProofs(TRUE_BUT_NOT_INDUCTIVE);

        for (int verification = 0; verification < 2; verification++) {
            assertThatThrownBy(() -> verified(TRUE_BUT_NOT_INDUCTIVE, store))
                    .isInstanceOf(AssertionError.class)
                    .hasMessage("a proof of \"Listen keeps: planted\" was found, but the running code contradicts it,"
                            + " so no proof is relied on; this is an error in Earshot; please report it with the"
                            + " algorithm");
        }
    }

    @Tag("medium")
    @Test
    void so_does_a_run_that_breaks_an_invariant_which_had_a_proof() {
        Specification<Echo> claims = spec -> {
            spec.invariant(CLAIM, g -> g.forAll(p -> p.heard == 0));
            spec.property("never set", g -> g.forAll(p -> p.never == 0));
        };
        ProofStore store = withWrongProofs(claims);

        for (int verification = 0; verification < 2; verification++) {
            assertThatThrownBy(() -> verified(claims, store))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("planted\" was found, but the running code contradicts it");
        }
    }

    @Tag("medium")
    @Test
    void a_counterexample_to_what_had_no_proof_is_no_bug() {
        Report report = verified(TRUE_BUT_NOT_INDUCTIVE, ProofStore.inMemory());

        assertThat(verdict(report)).isInstanceOf(Verdict.NotInductive.class);
    }
}
