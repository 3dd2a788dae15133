package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.instances.DecisionCatchUp;
import dev.earshot.runtime.instances.InstanceId;
import dev.earshot.runtime.instances.OpenInstances;
import dev.earshot.runtime.instances.OrphanedInstances;
import dev.earshot.runtime.instances.PeerPort;
import dev.earshot.runtime.wire.CatchUpMessage;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.SenderJournalPosition;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyCounting;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private static final PeerPort UNLINKED = new PeerPort() {
        @Override
        public boolean isLinked(int peer) {
            return false;
        }

        @Override
        public boolean send(int to, Frame.Part part) {
            throw new AssertionError(part);
        }

        @Override
        public boolean isBusy(int peer) {
            return false;
        }

        @Override
        public void learn(int from, InstanceId name, Object result) {
            throw new AssertionError(name);
        }

        @Override
        public boolean hadSilentPeerSince(long time) {
            return false;
        }
    };

    private ScriptedGroup group = sharing(64, 8);

    private static ScriptedGroup sharing(int results, int mostInstances) {
        ScriptedGroup machines = new ScriptedGroup();
        machines.sharesInputs = true;
        machines.results = results;
        machines.mostInstances = mostInstances;
        machines.start(0, 1, 2);
        return machines;
    }

    private void decide(LongStream instances) {
        int open = 0;
        for (long instance : instances.toArray()) {
            group.propose(1, 0, instance, 7);
            if (++open % (group.mostInstances / 2) == 0) {
                group.run(30);
                group.sent.clear();
            }
        }
        group.run(30_000);
    }

    private void missAtP2(LongStream instances) {
        group.crash(2);
        group.run(3000);
        decide(instances);
    }

    @Test
    void restarted_peers_name_what_they_have_forgotten_and_learned_results_are_durable() {
        missAtP2(LongStream.rangeClosed(1, 200));
        // the next sync stores that they have ended
        decide(LongStream.of(201));
        group.start(0, 1, 2);
        group.run(3000);

        assertThat(group.lostAt(2)).hasToString("up to 137");
        group.crash(0, 1);
        group.start(2);
        assertThat(group.get(2).results()).hasSize(64);
    }

    @Tag("medium")
    @Test
    void a_gap_that_the_numbering_has_closed_is_still_learned_and_unused_ones_are_not_lost() {
        group = sharing(16_384, 1024);
        missAtP2(LongStream.of(1));
        group.lost = mail -> mail.from() == 2 && parts(mail).anyMatch(CatchUpMessage.Question.class::isInstance);
        group.start(2);
        group.run(2100);
        decide(LongStream.rangeClosed(1, 6000).map(i -> 3 * i));
        assertThat(group.propose(2, 0, 1, 8)).extracting(Reply::kind).containsExactly(Reply.Kind.ABSENT);
        group.lost = mail -> false;
        group.run(3000);

        assertThat(group.get(2).results()).hasSize(6001).startsWith(new Decision<>(0, 1, 7));
        assertThat(group.lostAt(2)).hasToString("none");
        assertThat(group.get(2).history().orElseThrow().skipped().runs()).isEqualTo(6000 - 4096);
    }

    @Test
    void an_instance_that_only_a_silent_peer_can_know_is_lost_until_that_peer_answers() {
        missAtP2(LongStream.of(1));
        group.lost = mail -> parts(mail).anyMatch(CatchUpMessage.class::isInstance);
        group.loseJournal(0);
        group.start(0, 2);
        group.run(3000);
        group.crash(1);
        group.lost = mail -> false;
        group.run(3000);
        assertThat(group.lostAt(2)).hasToString("up to 1");

        group.start(1);
        group.run(3000);
        assertThat(group.lostAt(2)).hasToString("none");
        assertThat(group.get(2).results()).hasSize(1);
    }

    /** Each process has a result of its own after one round, whomever it hears. */
    private void startWithoutAgreement() {
        group = new ScriptedGroup();
        group.blueprint = new GroupDefinition<>(
                "test", 3, 1, Protocol.of(() -> new ToyCounting(ToyCounting.Place.NOWHERE)), Integer.class, false);
        group.mostInstances = 256;
        group.results = 16_384;
        group.start(0, 1, 2);
    }

    @Test
    void a_result_that_cannot_be_told_is_lost_unless_the_member_soon_takes_part() {
        startWithoutAgreement();
        group.propose(0, 0, 1, 7);
        group.propose(0, 0, 2, 7);
        group.run(9000);
        assertThat(group.get(0).results()).hasSize(2);
        assertThat(group.lostAt(2)).hasToString("none");

        group.propose(2, 0, 1, 7);
        group.run(30_000);
        assertThat(group.lostAt(2)).hasToString("2");
    }

    @Test
    void a_peer_that_stays_undecided_does_not_hide_a_result_that_cannot_be_told() {
        PidSet peers = PidSet.all(2);
        var open = new OpenInstances<>(3, 8, new OrphanedInstances(peers, 0), any -> null, 0);
        var catchUp = new DecisionCatchUp(
                peers, false, () -> false, group.get(2).history().orElseThrow(), open, UNLINKED);
        InstanceSet none = InstanceSet.exact();
        catchUp.receive(0, new CatchUpMessage.Answer(none, InstanceSet.upTo(1), none, 0));
        catchUp.receive(1, new CatchUpMessage.Answer(InstanceSet.upTo(2), none, none, 0));
        catchUp.tick(peers, 0);

        assertThat(group.lostAt(2)).hasToString("up to 1");
    }

    @Tag("medium")
    @Test
    void a_silent_peer_that_can_decide_alone_is_not_outvoted_on_unused_numbers() {
        startWithoutAgreement();
        group.lost = mail -> mail.from() == 0 || mail.to() == 0;
        group.propose(0, 0, 1, 7);
        group.run(3000);
        for (int i = 1; i <= 4200; i++) {
            group.propose(1, 0, 3L * i, 7);
            group.propose(2, 0, 3L * i, 7);
            group.run(1);
        }
        group.run(3000);
        group.lost = mail -> false;
        group.run(30_000);

        assertThat(group.get(0).results()).hasSize(1);
        assertThat(group.lostAt(2)).hasToString("up to 1");
    }

    @Test
    void one_barred_peer_may_have_decided_if_it_can_decide_alone() {
        startWithoutAgreement();
        group.propose(0, 0, 1, 7);
        group.run(3000);
        assertThat(group.get(0).results()).hasSize(1);
        group.loseJournal(0);
        group.start(0);
        group.run(3000);

        assertThat(group.lostAt(2)).hasToString("up to 1");
    }

    private void leaveOnlyAtP1(int instances) {
        group = sharing(1024, 64);
        missAtP2(LongStream.rangeClosed(1, instances));
        group.lost = mail -> parts(mail).anyMatch(CatchUpMessage.class::isInstance);
        group.loseJournal(0);
        group.start(0, 2);
        group.run(3000);
        group.sent.clear();
    }

    /** The new p0 must not learn the results either. */
    private static boolean isQuestionOfP0(ScriptedGroup.Mail mail) {
        return mail.from() == 0 && mail.to() == 1 && parts(mail).anyMatch(CatchUpMessage.Question.class::isInstance);
    }

    private long resultsSent() {
        return group.sent.stream()
                .filter(mail -> mail.to() == 2)
                .flatMap(CatchUpTest::parts)
                .filter(CatchUpMessage.Result.class::isInstance)
                .count();
    }

    @Test
    void a_peer_that_is_met_late_is_awaited() {
        leaveOnlyAtP1(1);
        group.lost = mail -> mail.from() + mail.to() == 3 || isQuestionOfP0(mail);
        group.start(2);
        group.run(2500);
        assertThat(group.lostAt(2)).hasToString("none");

        group.lost = mail -> false;
        group.run(3000);
        assertThat(group.get(2).results()).hasSize(1);
    }

    @Test
    void a_slow_link_is_not_flooded_and_makes_no_gap() {
        leaveOnlyAtP1(300);
        Deque<ScriptedGroup.Mail> link = new ArrayDeque<>();
        group.lost = mail -> isQuestionOfP0(mail) || (mail.from() == 1 && mail.to() == 2 && link.addAll(split(mail)));
        int gaps = 0;
        for (int step = 0; step < 600; step++) {
            group.run(50);
            Optional.ofNullable(link.poll()).ifPresent(group::deliver);
            gaps += group.lostAt(2).runs();
        }

        // a question is repeated if its reply has not begun within a second
        assertThat(resultsSent()).isLessThan(2 * 300);
        assertThat(group.get(2).results()).hasSize(300);
        assertThat(gaps).isZero();
    }

    /** A frame for each part, as if they were large. */
    private static List<ScriptedGroup.Mail> split(ScriptedGroup.Mail mail) {
        Frame frame = ScriptedGroup.BLUEPRINT.wire().read(mail.frame(), (p, token) -> true);
        if (frame.parts().size() < 2 || !(frame.parts().get(0) instanceof SenderJournalPosition stamp)) {
            return List.of(mail);
        }
        return parts(mail)
                .skip(1)
                .map(part -> {
                    ByteWriter out = new ByteWriter();
                    Wire.writeHeader(mail.from(), frame.token(), stamp, out);
                    ScriptedGroup.BLUEPRINT.wire().write(part, out);
                    return new ScriptedGroup.Mail(mail.from(), mail.to(), out.take());
                })
                .toList();
    }

    @Test
    void questions_that_have_piled_up_get_one_answer() {
        leaveOnlyAtP1(10);
        group.run(30_000);
        group.sent.stream().filter(mail -> mail.to() == 1).forEach(group::deliver);
        group.run(1);

        assertThat(resultsSent()).isEqualTo(10);
    }

    @Tag("medium")
    @Test
    void unused_numbers_between_retained_results_are_not_lost() {
        group = sharing(32_768, 1024);
        decide(LongStream.rangeClosed(1, 13_000).map(i -> 3 * i));

        assertThat(group.lostAt(2)).hasToString("none");
    }

    @Test
    void of_five_members_the_barred_and_the_silent_may_have_decided_if_they_are_a_majority() {
        assertThat(lostOfFive(1, 1)).hasToString("up to 1");
        assertThat(lostOfFive(3, 1)).hasToString("up to 1");
        assertThat(lostOfFive(1, 2)).hasToString("none");
        assertThat(lostOfFive(2, 2)).hasToString("none");
        assertThat(lostOfFive(0, 1)).hasToString("none");
    }

    private static InstanceSet lostOfFive(int barred, int unaware) {
        ScriptedGroup fresh = sharing(64, 8);
        PidSet peers = PidSet.all(4);
        var open = new OpenInstances<>(5, 8, new OrphanedInstances(peers, 0), group -> null, 0);
        var catchUp = new DecisionCatchUp(
                peers, true, () -> true, fresh.get(2).history().orElseThrow(), open, UNLINKED);
        for (int p = 0; p < barred + unaware; p++) {
            InstanceSet none = InstanceSet.exact();
            catchUp.receive(p, new CatchUpMessage.Answer(none, none, InstanceSet.upTo(p < barred ? 1 : 0), 0));
        }
        catchUp.tick(peers, 0);
        return fresh.lostAt(2);
    }

    private static Stream<Frame.Part> parts(ScriptedGroup.Mail mail) {
        return ScriptedGroup.BLUEPRINT.wire().read(mail.frame(), (p, token) -> true).parts().stream();
    }

    @Tag("medium")
    @Test
    void after_overload_loss_and_crashes_each_decision_is_told_or_lost_and_all_members_go_on() {
        for (int seed = 0; seed < Integer.getInteger("seeds", 4); seed++) {
            group = sharing(64, 8);
            Map<Long, Object> decided = new TreeMap<>();
            List<InstanceSet> told =
                    Stream.generate(InstanceSet::exact).limit(3).toList();
            String name = "seed " + seed;
            group.outcomes = (reply, p) -> {
                if (reply.isResult()) {
                    assertThat(decided.computeIfAbsent(reply.instance(), i -> reply.value()))
                            .as(name)
                            .isEqualTo(reply.value());
                    assertThat((Integer) reply.value() / 3).as(name).isEqualTo(reply.instance());
                    told.get(p).add(reply.instance(), reply.instance());
                }
            };
            disturb(new SplittableRandom(seed));
            group.run(60_000);

            for (int p = 0; p < 3; p++) {
                InstanceSet unknown = told.get(p).complement();
                InstanceSet silent =
                        unknown.without(group.get(p).history().orElseThrow().lostOf(unknown));
                assertThat(decided.keySet().stream().filter(i -> silent.contains(i, i)))
                        .as(name + ", p" + p)
                        .isEmpty();
                for (int tries = 0; tries < 10; tries++) {
                    group.propose(p, 0, 10_000 + p, 3 * (10_000 + p));
                    group.run(1000);
                }
                assertThat(decided.get(10_000L + p)).as(name + ", p" + p).isNotNull();
            }
        }
    }

    private void disturb(SplittableRandom random) {
        int next = 1;
        for (int phase = 0; phase < 12; phase++) {
            int cut = random.nextInt(4);
            int loss = random.nextInt(3) * random.nextInt(4);
            group.lost = mail -> mail.from() == cut || mail.to() == cut || random.nextInt(10) < loss;
            group.run(random.nextInt(2) * 2000);
            for (int left = random.nextInt(300), pace = 2 + random.nextInt(60); left > 0; left--) {
                int p = random.nextInt(3);
                int instance = next++ + random.nextInt(5);
                group.propose(p, 0, instance, 3 * instance + p);
                group.run(random.nextInt(pace));
            }
            group.start(random.ints(random.nextInt(4), 0, 3).toArray());
            group.sent.clear();
        }
        group.lost = mail -> false;
    }
}
