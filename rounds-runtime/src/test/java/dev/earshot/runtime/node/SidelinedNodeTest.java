package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.member.BatchCodec;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whole members agree over the wire on who is late, and say so in their status. */
class SidelinedNodeTest {
    private record Delayed(long due, ScriptedGroup.Mail mail) {}

    private final ScriptedGroup group = new ScriptedGroup();
    private final RoundPolicy with = group.policy;
    private final RoundPolicy without = Policies.withRules(with, "0.8");
    private final Deque<Delayed> delayed = new ArrayDeque<>();
    private long instance;

    /** Frames from and to these members take 150 ms. */
    private void moveAway(Integer... members) {
        List<Integer> distant = List.of(members);
        group.lost = mail -> (distant.contains(mail.from()) || distant.contains(mail.to()))
                && delayed.add(new Delayed(group.now + 150 * ScriptedGroup.MILLI, mail));
    }

    /** Starts twenty instances a second, and returns the milliseconds that the last one takes at p1. */
    private int load(int seconds) {
        for (int left = 20 * seconds; left > 0; left--) {
            propose();
            run(50);
        }
        List<?> replies = propose();
        int millis = 0;
        for (; replies.isEmpty() && millis < 5_000; millis++) {
            run(1);
        }
        return millis;
    }

    private List<?> propose() {
        instance++;
        group.propose(0, 0, instance, 0);
        group.propose(2, 0, instance, 2);
        return group.propose(1, 0, instance, 1);
    }

    private void run(int millis) {
        for (int left = millis; left > 0; left--) {
            while (!delayed.isEmpty() && delayed.getFirst().due() <= group.now) {
                group.deliver(delayed.removeFirst().mail());
            }
            group.run(1);
        }
    }

    private List<String> hintsOf(int p) {
        return group.get(p).status().peers().stream()
                .map(MemberStatus.Peer::hint)
                .toList();
    }

    private long reportsTo(int p) {
        return group.sent.stream()
                .filter(mail -> mail.to() == p)
                .flatMap(mail -> group.blueprint.wire().read(mail.frame(), (from, token) -> true).parts().stream())
                .filter(part -> part instanceof Frame.Messages it && BatchCodec.hasLateness(it.batch()))
                .count();
    }

    /** The rule needs a termination whose goal is one of {@link Consensus}. */
    private static Protocol<ToyLastVoting<Integer>> decidingInAnyPhase() {
        Protocol<ToyLastVoting<Integer>> toy = Protocol.of(ToyLastVoting<Integer>::new);
        return toy.withClaims(spec -> {
            spec.include(toy.spec(), any -> true);
            spec.termination("a phase without loss decides")
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then("all have an output", Consensus.allDecided());
        });
    }

    private void start(RoundPolicy ofFirst) {
        group.blueprint = new GroupDefinition<>("test", 3, 2, decidingInAnyPhase(), Integer.class, false);
        group.mostInstances = 64;
        group.policy = ofFirst;
        group.open(0);
        group.policy = with;
        group.start(1, 2);
    }

    @Test
    void a_distant_coordinator_is_sidelined_until_it_is_near_again() {
        start(with);
        moveAway(0);

        assertThat(load(5)).isLessThan(20);
        assertThat(List.of(hintsOf(0), hintsOf(1), hintsOf(2))).containsOnly(List.of("-; sidelined", "-", "-"));

        moveAway();
        load(5);

        assertThat(List.of(hintsOf(0), hintsOf(1), hintsOf(2))).containsOnly(List.of("-", "-", "-"));
        assertThat(group.notices)
                .filteredOn(it -> it.startsWith("p1") && it.contains("excludes"))
                .containsExactly(
                        "p1 excludes the straggler p0, which half the group finds late", "p1 no longer excludes p0");
    }

    @Test
    void nor_is_one_that_has_not_switched_the_rule_on() {
        start(without);
        moveAway(0);

        assertThat(load(5)).isBetween(300, 1_000);
        assertThat(hintsOf(1)).containsOnly("-");
        assertThat(reportsTo(0)).isPositive();
    }

    @Test
    void a_member_that_restarts_without_the_rule_in_a_quiet_hour_counts_again() {
        start(with);
        moveAway(0);
        load(5);
        moveAway();
        run(2_000);

        group.policy = without;
        group.start(0);
        load(5);

        assertThat(List.of(hintsOf(1), hintsOf(2))).containsOnly(List.of("-", "-", "-"));
    }

    @Test
    void a_member_warns_if_the_rule_does_not_apply() {
        start(Policies.withRules(without, "0.8 - flow-control + sideline"));

        assertThat(group.notices)
                .filteredOn(it -> it.contains("excludes no stragglers"))
                .singleElement()
                .asString()
                .contains("p0");
    }

    @Test
    void a_member_whose_algorithm_lacks_the_claims_warns_only_if_the_rule_was_asked_for() {
        group.blueprint =
                new GroupDefinition<>("test", 3, 2, Protocol.of(ToyLastVoting<Integer>::new), Integer.class, false);
        group.mostInstances = 64;
        group.policy = Policies.withRules(with, "0.8 + sideline");
        group.start(0);
        group.policy = with;
        group.start(1, 2);
        moveAway(0);

        assertThat(load(5)).isBetween(300, 1_000);
        assertThat(reportsTo(0) + reportsTo(1) + reportsTo(2)).isZero();
        assertThat(group.notices)
                .filteredOn(it -> it.contains("excludes"))
                .singleElement()
                .asString()
                .contains("p0", "excludes no stragglers");
    }

    @Test
    void a_quick_group_sends_no_report() {
        start(with);

        assertThat(load(3)).isLessThan(20);
        assertThat(reportsTo(0) + reportsTo(1) + reportsTo(2)).isZero();
    }
}
