package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.family.CompiledFamily;
import dev.earshot.verifier.family.Quorums;
import dev.earshot.verifier.family.Variant;
import dev.earshot.verifier.family.VariantShape;
import dev.earshot.verifier.infer.drafts.DroppedVote;
import dev.earshot.verifier.infer.drafts.ElectedValue;
import dev.earshot.verifier.infer.drafts.KeptProposal;
import dev.earshot.verifier.infer.drafts.KnownOwner;
import dev.earshot.verifier.infer.drafts.OwnersCommand;
import dev.earshot.verifier.infer.drafts.WeightedVotes;
import dev.earshot.verifier.infer.search.InvariantSearch.InferenceResult;
import dev.earshot.verifier.infer.search.InvariantSearch.StopReason;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Instances;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Quorums and origins of values that are not those of plain Paxos. Each draft has a broken variant, which gets no proof. */
class QuorumFormsTest {
    private static <P extends RoundProcess<?, ?>> InferenceResult search(Protocol<P> protocol) {
        Prover prover = new Prover(Settings.USUAL);
        return InvariantSearch.run(
                protocol,
                Instances.of(protocol)::among,
                new Session(Reader.create().read(protocol).orElseThrow(), prover),
                prover,
                Set.of(),
                InvariantSearch.EFFORT,
                (done, total, task) -> {});
    }

    private static List<String> lemmas(Protocol<?> protocol) {
        InferenceResult found = search(protocol);
        assertThat(found.ending()).isEqualTo(StopReason.PROVED);
        return found.invariants().stream().map(it -> it.claim().name()).toList();
    }

    private static void assertUnproved(Protocol<?> protocol) {
        assertThat(search(protocol).ending()).isIn(StopReason.REFUTED, StopReason.STUCK, StopReason.EXHAUSTED);
    }

    @Tag("medium")
    @Test
    void a_value_comes_from_the_subgroup_that_a_claim_names() {
        assertThat(lemmas(Protocol.of(OwnersCommand::new, OwnersCommand::claims)))
                .contains("if p.heard != 0, some process has position = 0 and command = p.heard");
        assertUnproved(Protocol.of(OwnersCommand.TwoOwners::new, OwnersCommand::claims));
    }

    @Tag("medium")
    @Test
    void weighted_votes_give_a_lock_with_their_quorum() {
        assertThat(lemmas(Protocol.of(WeightedVotes.class, Map.of("f", 1))))
                .contains("if p.decided, a quorum has ts > r.ts for each r with p.decision != r.x");
        assertUnproved(Protocol.of(WeightedVotes.OneVoteShort.class, Map.of("f", 1)));
    }

    @Tag("medium")
    @Test
    void a_number_that_names_a_process_is_below_n() {
        assertThat(lemmas(Protocol.of(KnownOwner::new, KnownOwner::claims))).contains("owner < n");
        assertUnproved(Protocol.of(KnownOwner.OffByOne::new, KnownOwner::claims));
    }

    @Tag("heavy")
    @Test
    void who_has_decided_and_dropped_its_vote_counts_for_the_lock() {
        assertThat(lemmas(Protocol.of(DroppedVote::new, DroppedVote::claims)))
                .anyMatch(it -> it.matches(".*more than n/2 have .* or ballot > p.ballot"));
        assertUnproved(Protocol.of(DroppedVote.Silent::new, DroppedVote::claims));
    }

    @Tag("heavy")
    @Test
    void an_election_has_one_winner_in_each_term() {
        assertThat(lemmas(Protocol.of(ElectedValue::new, ElectedValue::claims)))
                .anyMatch(it -> it.contains("more than n/2 have term > p.term or (term = p.term and votedFor is set"));
        assertUnproved(Protocol.of(ElectedValue.VotingTwice::new, ElectedValue::claims));
    }

    @Tag("heavy")
    @Test
    void a_proposal_that_is_kept_is_locked_like_a_vote() {
        assertThat(lemmas(Protocol.of(KeptProposal::new, KeptProposal::claims)))
                .anyMatch(it -> it.endsWith("p.proposal != q.decision, more than n/2 have ts > p.ballot"));
        assertUnproved(Protocol.of(KeptProposal.BreakingPromises::new, KeptProposal::claims));
    }

    @Tag("heavy")
    @Test
    void a_fast_round_gets_its_lock_though_its_quorum_takes_all_of_a_small_group(@TempDir Path folder)
            throws Exception {
        Variant right = fastThenClassic("Right", new Quorums.Fraction(43, 50));
        Variant wrong = fastThenClassic("Wrong", new Quorums.Fraction(41, 50));

        try (CompiledFamily family = new CompiledFamily(folder, List.of(right, wrong))) {
            assertThat(lemmas(family.protocol(right))).anyMatch(it -> it.contains(") or (more than 43n / 50 have"));
            assertUnproved(family.protocol(wrong));
        }
    }

    private static Variant fastThenClassic(String name, Quorums.Fraction fast) {
        return new Variant(
                name, VariantShape.FAST_THEN_CLASSIC, new Quorums.Fractions(new Quorums.Fraction(7, 25), fast, true));
    }
}
