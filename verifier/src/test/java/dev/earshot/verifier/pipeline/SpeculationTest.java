package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SpeculationTest {
    /** Keeps the size of its last mailbox. */
    static final class Crowd extends DecidingProcess<Integer, Integer> {
        int x;
        int heard;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.size();
            }
        }
    }

    @Tag("medium")
    @Test
    void a_sampled_run_that_cancels_the_proofs_counts_also_where_the_store_has_other_claims() {
        Protocol<Crowd> protocol = Protocol.of(Crowd::new, spec -> {
            spec.invariant("not negative", g -> g.forAll(p -> p.heard >= 0));
            spec.step("few are heard", (before, after) -> after.forAll(p -> p.heard < 20));
        });
        Verifier verifier =
                new Verifier(Options.usual().validating(20), Progress.none(), Reader.create(), ProofStore.inMemory());
        assertThat(verifier.verify(protocol, Set.of("not negative")).exitCode()).isZero();

        Report.ClaimReport refuted = verifier.verify(protocol).claims().stream()
                .filter(claim -> claim.name().equals("few are heard"))
                .findFirst()
                .orElseThrow();

        assertThat(refuted.verdict()).isInstanceOf(Verdict.Refuted.class);
        assertThat(refuted.obligations())
                .singleElement()
                .extracting(Report.ObligationReport::verdict)
                .isInstanceOfSatisfying(
                        Verdict.Unknown.class,
                        open -> assertThat(open.why())
                                .isEqualTo("no proof was attempted, since a run breaks \"few are heard\""));
    }
}
