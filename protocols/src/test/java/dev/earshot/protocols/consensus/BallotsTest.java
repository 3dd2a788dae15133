package dev.earshot.protocols.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Ballots;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.LocalClaim;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BallotsTest {
    private static <V> void voting(Spec<ShortLastVoting<V>> spec, LocalClaim<ShortLastVoting<V>> quorum) {
        Ballots.claim(spec, p -> p.x, p -> p.ts, p -> p.commit, p -> p.vote, quorum);
        spec.invariant("no vote before the proposal", g -> g.forAll(p -> p.ts <= g.phase()))
                .after(ShortLastVoting.Collect.class, ShortLastVoting.Decide.class);
        spec.property("agreement", Consensus.agreement());
    }

    private static <V> void majority(Spec<ShortLastVoting<V>> spec) {
        voting(spec, (p, k) -> 2 * k > p.n());
    }

    private static <V> void everybody(Spec<ShortLastVoting<V>> spec) {
        voting(spec, (p, k) -> k >= p.n());
    }

    private static <V> void mismatched(Spec<ShortLastVoting<V>> spec) {
        Ballots.claim(spec, p -> p.x, p -> p.ts + 1, p -> true, p -> p.x, (p, k) -> 2 * k > p.n());
    }

    @Tag("medium")
    @Test
    void one_call_states_why_a_variant_agrees() {
        assertThat(new Verifier()
                        .verify(Protocol.of(ShortLastVoting<Integer>::new, BallotsTest::majority))
                        .claims())
                .hasSizeGreaterThanOrEqualTo(6)
                .allSatisfy(
                        claim -> assertThat(claim.verdict()).as(claim.name()).isInstanceOf(Verdict.Proved.class));
    }

    @Tag("heavy")
    @Test
    void each_invariant_refutes_a_wrong_argument() {
        assertThat(refuted(BallotsTest::everybody)).containsExactly("a write quorum locks each decision");
        assertThat(refuted(BallotsTest::mismatched))
                .contains(
                        "a ballot is 0, or a phase so far plus one",
                        "the votes of one ballot agree",
                        "only the decision is proposed");
    }

    private static List<String> refuted(Specification<ShortLastVoting<Integer>> claims) {
        return new Verifier()
                .verify(Protocol.of(ShortLastVoting<Integer>::new, claims)).claims().stream()
                        .filter(claim -> claim.verdict() instanceof Verdict.Refuted)
                        .map(claim -> claim.name())
                        .toList();
    }
}
