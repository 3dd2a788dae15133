package dev.earshot.runtime.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.stream.javadsl.Sink;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The reader is at p2, and the others decide without it. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MissedDecisionsTest {
    private final ActorTestKit kit = Members.kit("earshot.member.results = 64");
    private final List<MemoryDisk> disks =
            Stream.generate(MemoryDisk::new).limit(3).toList();
    private final Map<Integer, ActorRef<Command<String, String>>> members = new HashMap<>();
    private MemberBehavior<String, String, ?> builder = Members.voting().sharingProposals();

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private void start(int... processes) {
        for (int p : processes) {
            members.put(p, kit.spawn(builder.disk(() -> disks.get(p)).create("votes", 3, p)));
        }
    }

    private void crash(int... processes) {
        Arrays.stream(processes).forEach(p -> kit.stop(members.remove(p)));
    }

    private void decide(LongStream instances) {
        instances
                .boxed()
                .flatMap(i -> members.values().stream().map(it -> Members.propose(kit, it, i, "tea")))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void miss(LongStream instances) {
        start(0, 1, 2);
        decide(LongStream.of(1));
        crash(2);
        decide(instances);
        crash(0, 1);
        start(0, 1);
        awaitEndOfInstances();
        start(2);
    }

    /** Until p2 is suspected, the instances linger for it with their results. A restart may resume those that had ended. */
    private void awaitEndOfInstances() {
        Members.await(
                kit,
                () -> members.values().stream()
                        .allMatch(it -> Members.status(kit, it).live() == 0));
    }

    private CompletableFuture<List<Long>> read(long first, int count) {
        return MemberBehavior.decisionsFrom(members.get(2), first)
                .map(Decision::instance)
                .take(count)
                .runWith(Sink.seq(), kit.system())
                .toCompletableFuture();
    }

    @Tag("medium")
    @Test
    void a_gap_begins_at_the_lowest_instance_that_restarted_peers_have_forgotten() {
        miss(LongStream.rangeClosed(2, 200));
        // instances are decided in any order, so the peers may retain the lowest
        var lacking = new ConcurrentSkipListSet<Long>();
        LongStream.rangeClosed(2, 200).forEach(lacking::add);
        var read = MemberBehavior.decisionsFrom(members.get(2), 2)
                .take(199)
                .runForeach(it -> lacking.remove(it.instance()), kit.system())
                .toCompletableFuture();

        assertThatThrownBy(read::join).cause().isInstanceOfSatisfying(DecisionGapException.class, gap -> {
            assertThat(gap.first()).isEqualTo(lacking.first());
            assertThat(gap.last()).isBetween(gap.first(), 200L);
        });
    }

    @Tag("medium")
    @Test
    void a_stream_of_the_retained_decisions_fails_at_that_gap_too() {
        start(0, 1, 2);
        decide(LongStream.of(1));
        crash(2);
        decide(LongStream.rangeClosed(2, 200));
        awaitEndOfInstances();
        start(2);

        var read = MemberBehavior.decisions(members.get(2))
                .runWith(Sink.seq(), kit.system())
                .toCompletableFuture();

        assertThatThrownBy(read::join).hasCauseInstanceOf(DecisionGapException.class);
    }

    @Tag("medium")
    @Test
    void a_member_that_does_not_share_proposals_catches_up_for_its_reader() {
        builder = Members.voting();
        miss(LongStream.of(2, 5, 9));

        assertThat(read(1, 4).join()).containsExactlyInAnyOrder(1L, 2L, 5L, 9L);
    }

    @Test
    void a_gap_covers_lower_instances_that_may_still_be_decided() {
        members.put(2, kit.spawn(builder.disk(MemoryDisk::new).create("alone", 1, 0)));
        decide(LongStream.rangeClosed(5, 100));

        assertThatThrownBy(read(3, 98)::join).hasMessageContaining("gap from instance 3 to 36:");
    }

    @Tag("medium")
    @Test
    void numbers_that_nobody_has_used_are_no_gap() {
        members.put(2, kit.spawn(builder.disk(MemoryDisk::new).create("alone", 1, 0)));
        var got = new Semaphore(0);
        var read = MemberBehavior.decisionsFrom(members.get(2), 1)
                .take(15_000)
                .runForeach(it -> got.release(), kit.system())
                .whenComplete((done, failure) -> got.release(15_000))
                .toCompletableFuture();
        for (int i = 0; i < 15_000; i += 30) {
            decide(LongStream.rangeClosed(i + 1, i + 30).map(it -> 3 * it));
            got.acquireUninterruptibly(30);
        }

        assertThat(read.join()).isEqualTo(Done.done());
    }
}
