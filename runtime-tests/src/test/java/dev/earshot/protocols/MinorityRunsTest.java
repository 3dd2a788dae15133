package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.commit.TwoPhaseCommit;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.protocols.consensus.Paxos;
import dev.earshot.protocols.consensus.UniformVoting;
import dev.earshot.runtime.identity.MinorityRuns;
import dev.earshot.specs.lockstep.Protocol;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MinorityRunsTest {
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void a_minority_aborts_a_commit_and_decides_no_consensus(int n) {
        assertThat(MinorityRuns.mayDecide(Protocol.of(TwoPhaseCommit::new), n)).isTrue();
        assertThat(MinorityRuns.mayDecide(Protocol.of(LastVoting<String>::new), n))
                .isFalse();
        assertThat(MinorityRuns.mayDecide(Protocol.of(Paxos<String>::new), n)).isFalse();
        assertThat(MinorityRuns.mayDecide(Protocol.of(OneThirdRule<String>::new), n))
                .isFalse();
        assertThat(MinorityRuns.mayDecide(Protocol.of(UniformVoting<String>::new), n))
                .isFalse();
    }
}
