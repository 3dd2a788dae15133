package dev.earshot.verifier.infer.auxiliary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A claim may have the name of an invariant that is found. */
class FoundNamesTest {
    static final class Following extends Counters.OneRound {
        boolean follows;
        Pid leader;
        int heard;

        @Override
        void receive(Mailbox<Integer> in) {
            if (follows && in.has(leader)) {
                heard++;
            }
            leader = id();
            follows = true;
        }
    }

    private static List<String> found(Specification<Following> claims, Set<String> asked) {
        Protocol<Following> protocol = Protocol.of(Following::new, claims);
        RoundSystem system = Reader.create().read(protocol).orElseThrow().withClaims(asked);
        return AuxiliaryInvariants.added(Reader.create(), protocol, system, new Prover(Settings.USUAL))
                .presence()
                .stream()
                .map(GuidedClaim::name)
                .toList();
    }

    @Tag("medium")
    @Test
    void what_is_found_gives_way_to_claims_whether_or_not_they_are_asked_for() {
        assertThat(found(spec -> {}, Set.of())).hasSize(2).allSatisfy(name -> {
            for (Set<String> asked : List.of(Set.of(name), Set.<String>of())) {
                assertThat(found(spec -> spec.property(name, g -> g.n() > 1), asked))
                        .contains(name + " (2)")
                        .doesNotContain(name);
                assertThat(found(spec -> spec.termination(name).then("any", g -> g.n() > 0), asked))
                        .contains(name + " (2)")
                        .doesNotContain(name);
            }
        });
    }

    @Test
    void such_a_claim_gets_its_own_verdict() {
        String name = "leader is set where follows";

        Report report = ToyBudget.verifier()
                .verify(Protocol.of(Following::new, spec -> spec.reachable(name, g -> g.forAll(p -> p.follows))));

        assertThat(report.claims())
                .filteredOn(claim -> claim.name().equals(name))
                .singleElement()
                .extracting(Report.ClaimReport::verdict)
                .isInstanceOf(Verdict.Witnessed.class);
        assertThat(report.exitCode()).isZero();
    }
}
