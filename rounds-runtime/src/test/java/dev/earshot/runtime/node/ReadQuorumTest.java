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
import dev.earshot.specs.Specification;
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
        final int leastRefused;
        final int mostRefused;
        boolean agrees;

        Approval() {
            this(1001, Integer.MAX_VALUE);
        }

        Approval(int leastRefused, int mostRefused) {
            this.leastRefused = leastRefused;
            this.mostRefused = mostRefused;
        }

        @Override
        protected void init(Integer amount) {
            agrees = amount < leastRefused || amount > mostRefused;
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

    /** A process aborts alone on one amount, which no sample of inputs has. */
    private static Protocol<Approval> seldomAlone(Specification<Approval> claims) {
        return Protocol.of(() -> new Approval(4711, 4711), claims);
    }

    private static void agree(Spec<Approval> spec) {
        spec.property("agreement", Consensus.agreement());
        spec.property("validity", Consensus.validity(p -> p.agrees));
        spec.step("irrevocability", Consensus.irrevocability());
    }

    private void start(@Nullable ReadQuorum quorum) {
        start(quorum, Protocol.of(Approval::new, ReadQuorumTest::agree));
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
        group.lost = group.questionsOf(1).or(group.questionsOf(2));
        List<Reply> alone = group.propose(0, 0, 1, 5000);
        group.run(500);
        assertThat(readAtP1(2)).isEqualTo(Kind.UNUSED);

        crashP0();

        assertThat(alone).extracting(Reply::value).containsExactly(false);
        assertThat(readAtP1(1)).isEqualTo(Kind.UNANSWERED);
    }

    @Test
    void a_stated_majority_settles_a_read_without_the_claim() {
        start(ReadQuorum.MAJORITY, seldomAlone(spec -> {}));
        crashP0();

        assertThat(readAtP1(1)).isEqualTo(Kind.UNUSED);
    }

    @Test
    void a_stated_majority_counts_only_the_members_that_have_not_started_the_instance() {
        start(ReadQuorum.MAJORITY, seldomAlone(ReadQuorumTest::agree));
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
    void so_it_does_if_a_majority_is_wrongly_stated() {
        assertThat(instancesLearnedByP2(ReadQuorum.MAJORITY)).hasSize(4501).contains(1L);
    }

    @Test
    void with_the_claim_a_majority_settles_a_read() {
        start(null, seldomAlone(Spec::decidesByMajority));
        crashP0();

        assertThat(readAtP1(1)).isEqualTo(Kind.UNUSED);
    }

    @Test
    void with_the_claim_a_minority_settles_no_read() {
        start(null, seldomAlone(Spec::decidesByMajority));
        group.crash(0, 2);

        assertThat(readAtP1(1)).isEqualTo(Kind.UNANSWERED);
    }

    @Test
    void a_stated_quorum_of_all_overrides_the_claim() {
        start(ReadQuorum.ALL, seldomAlone(Spec::decidesByMajority));
        crashP0();

        assertThat(readAtP1(1)).isEqualTo(Kind.UNANSWERED);
    }

    @Test
    void all_members_find_a_claim_false_that_a_partitioned_run_refutes() {
        start(null, Protocol.of(Approval::new, Spec::decidesByMajority));
        group.lost = group.questionsOf(1).or(group.questionsOf(2));
        List<Reply> alone = group.propose(0, 0, 1, 5000);
        group.run(500);
        crashP0();

        assertThat(alone).extracting(Reply::value).containsExactly(false);
        assertThat(readAtP1(1)).isEqualTo(Kind.UNANSWERED);
        assertThat(group.notices)
                .filteredOn(it -> it.contains("finds decidesByMajority() of Approval false, since a minority gets"))
                .hasSize(3);
    }

    @Test
    void a_lone_result_that_the_others_would_deny_is_not_reported() {
        start(null, seldomAlone(Spec::decidesByMajority));
        List<Reply> alone = group.propose(1, 0, 1, 4711);
        group.run(3000);

        assertThat(alone)
                .extracting(Reply::value)
                .containsExactly("p1 of Approval after round 1 cannot report its result: it depends on only 1 of 3"
                        + " processes, and the other members rely on decidesByMajority() of Approval; remove that at"
                        + " all members");
        assertThat(group.get(0).results()).isEmpty();
        assertThat(group.notices)
                .contains("p1 finds decidesByMajority() of Approval false, since a result depends on only 1 of 3"
                        + " processes; its reads wait for all members, and a lost journal for the operator");
        assertThat(group.decide(2, 7)).containsExactly(true, true, true);
        crashP0();
        assertThat(readAtP1(3)).isEqualTo(Kind.UNANSWERED);
    }
}
