package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.InstanceState.Kind;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
class ReadQuorumTest {
    private final ScriptedGroup group = new ScriptedGroup();

    /** A process aborts alone on a large amount. */
    static final class Approval extends DecidingProcess<Integer, Boolean> {
        boolean agrees;

        @Override
        protected void init(Integer amount) {
            agrees = amount <= 1000;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Boolean>() {
                @Override
                public void send(Outbox<Boolean> out) {
                    out.broadcast(agrees);
                }

                @Override
                public void update(Mailbox<Boolean> in) {
                    if (in.exists(yes -> !yes)) {
                        decide(false);
                    } else if (in.size() == n()) {
                        decide(true);
                    }
                }
            });
        }
    }

    private void start(@Nullable ReadQuorum quorum) {
        start(quorum, Protocol.of(Approval::new, spec -> {
            spec.property("agreement", Consensus.agreement());
            spec.property("validity", Consensus.validity(p -> p.agrees));
            spec.step("irrevocability", Consensus.irrevocability());
        }));
    }

    private void start(@Nullable ReadQuorum quorum, Protocol<Approval> protocol) {
        group.blueprint = new GroupDefinition<>("test", 3, 1, protocol, Integer.class, false).withReadQuorum(quorum);
        group.start(0, 1, 2);
    }

    private void crashP0() {
        group.crash(0);
        group.run(3000);
    }

    private Kind readAtP1(long instance) {
        List<InstanceState> states = new ArrayList<>();
        group.get(1).begin();
        group.get(1).read(0, instance, states::add);
        group.wake(1);
        group.run(2600);
        assertThat(states).hasSize(1);
        return states.get(0).kind();
    }

    @Test
    void by_default_a_decision_of_a_silent_minority_is_not_denied() {
        start(null);
        List<Reply> alone = group.propose(0, 0, 1, 5000);
        group.run(500);
        assertThat(readAtP1(2)).isEqualTo(Kind.UNUSED);

        crashP0();

        assertThat(alone).extracting(Reply::value).containsExactly(false);
        assertThat(readAtP1(1)).isEqualTo(Kind.UNANSWERED);
    }

    @Test
    void a_stated_majority_settles_a_read_without_the_claim() {
        start(ReadQuorum.MAJORITY, Protocol.of(Approval::new, spec -> {}));
        crashP0();

        assertThat(readAtP1(1)).isEqualTo(Kind.UNUSED);
    }

    @Test
    void a_stated_majority_counts_only_the_members_that_have_not_started_the_instance() {
        start(ReadQuorum.MAJORITY);
        crashP0();
        group.propose(2, 0, 1, 7);

        assertThat(readAtP1(1)).isEqualTo(Kind.UNANSWERED);
    }

    /** p0 aborts instance 1 alone and stops. The others use so many numbers that they close that gap, and p0 returns. */
    private List<Long> instancesLearnedByP2(@Nullable ReadQuorum quorum) {
        group.sharesInputs = true;
        group.results = 16_384;
        group.mostInstances = 1024;
        start(quorum);
        group.lost = mail -> true;
        group.propose(0, 0, 1, 5000);
        group.run(500);
        crashP0();
        group.lost = mail -> false;
        for (int i = 1; i <= 4500; i++) {
            group.propose(1, 0, 3L * i, 5000);
            if (i % 250 == 0) {
                group.run(500);
                group.sent.clear();
            }
        }
        group.run(30_000);
        group.start(0);
        group.run(30_000);
        return group.get(2).results().stream().map(it -> it.instance()).toList();
    }

    @Tag("medium")
    @Test
    void by_default_catching_up_finds_the_decision_of_a_minority_that_was_silent() {
        assertThat(instancesLearnedByP2(null)).hasSize(4501).contains(1L);
    }

    @Tag("medium")
    @Test
    void a_majority_that_is_wrongly_stated_misses_that_decision() {
        assertThat(instancesLearnedByP2(ReadQuorum.MAJORITY)).hasSize(4500).doesNotContain(1L);
    }

    @Test
    void with_the_claim_a_majority_settles_a_read() {
        start(null, Protocol.of(Approval::new, Spec::decidesByMajority));
        crashP0();

        assertThat(readAtP1(1)).isEqualTo(Kind.UNUSED);
    }

    @Test
    void with_the_claim_a_minority_settles_no_read() {
        start(null, Protocol.of(Approval::new, Spec::decidesByMajority));
        group.crash(0, 2);

        assertThat(readAtP1(1)).isEqualTo(Kind.UNANSWERED);
    }

    @Test
    void a_stated_quorum_of_all_overrides_the_claim() {
        start(ReadQuorum.ALL, Protocol.of(Approval::new, Spec::decidesByMajority));
        crashP0();

        assertThat(readAtP1(1)).isEqualTo(Kind.UNANSWERED);
    }
}
