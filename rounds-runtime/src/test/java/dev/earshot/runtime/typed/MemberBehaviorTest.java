package dev.earshot.runtime.typed;

import static dev.earshot.runtime.typed.Members.await;
import static dev.earshot.runtime.typed.Members.failureOf;
import static dev.earshot.runtime.typed.Members.propose;
import static dev.earshot.runtime.typed.Members.status;
import static dev.earshot.runtime.typed.Members.voting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.stream.BufferOverflowException;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.akka.GroupBuilder;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.HangingDisk;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.node.NoResultException;
import dev.earshot.runtime.node.ReadQuorum;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import dev.earshot.specs.Pid;
import dev.earshot.specs.toy.ToyLastVoting;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemberBehaviorTest {
    private final ActorTestKit kit =
            Members.kit("earshot.member { most-instances = 4, stream-buffer = 4, mailbox.capacity = 32 }");
    private final SlowDisk disk = new SlowDisk();

    @TempDir
    Path folder;

    /** Its writes wait while it is stalled, and the next one can fail. */
    private static final class SlowDisk implements Disk {
        final MemoryDisk memory = new MemoryDisk();
        final Set<String> threads = ConcurrentHashMap.newKeySet();
        final AtomicBoolean failsNext = new AtomicBoolean();
        final AtomicInteger open = new AtomicInteger();
        volatile CompletableFuture<Void> stall = CompletableFuture.completedFuture(null);
        volatile boolean isWaiting;

        private void use() throws IOException {
            threads.add(Thread.currentThread().getName());
            CompletableFuture<Void> until = stall;
            isWaiting = !until.isDone();
            until.join();
            if (failsNext.getAndSet(false)) {
                throw new IOException("no space");
            }
        }

        @Override
        public Optional<byte[]> read() {
            threads.add(Thread.currentThread().getName());
            assertThat(open.incrementAndGet()).isOne();
            return memory.read();
        }

        @Override
        public void write(int offset, byte[] sectors) throws IOException {
            use();
            memory.write(offset, sectors);
        }

        @Override
        public void replace(byte[] sectors, int size) throws IOException {
            use();
            memory.replace(sectors, size);
        }

        @Override
        public void close() {
            open.decrementAndGet();
        }
    }

    @AfterEach
    void stop() {
        disk.stall.complete(null);
        kit.shutdownTestKit();
    }

    private ActorRef<Command<String, String>> spawn(MemberBehavior<String, String, ?> builder, int n, int p) {
        return kit.spawn(builder.create("votes", n, p), MemberBehavior.props());
    }

    private List<ActorRef<Command<String, String>>> three(MemberBehavior<String, String, ?> first) {
        var members = IntStream.range(0, 3)
                .mapToObj(p -> spawn(p == 0 ? first : voting().joining(any -> "joined"), 3, p))
                .toList();
        await(kit, () -> members.stream().allMatch(it -> status(kit, it).isReady()));
        return members;
    }

    private ActorRef<Command<String, String>> alone(SupervisorStrategy strategy) {
        var member = kit.spawn(
                Behaviors.supervise(voting().firstStart(true).disk(() -> disk).create("votes", 1, 0))
                        .onFailure(strategy));
        assertThat(propose(kit, member, 1, "a").join()).isEqualTo("a");
        return member;
    }

    private static void fails(CompletionStage<?> stage, Class<? extends Throwable> type) {
        assertThatThrownBy(stage.toCompletableFuture()::join).hasCauseInstanceOf(type);
    }

    @Test
    void members_agree_and_one_that_is_spawned_again_has_its_journal() {
        var durable = voting().disk(() -> new FileDisk(folder)).firstStart(true);
        var members = three(durable);
        String decided = propose(kit, members.get(0), 1, "a").join();
        assertThat(propose(kit, members.get(2), 1, "c").join()).isEqualTo(decided);

        members.forEach(kit::stop);

        assertThat(propose(kit, spawn(durable, 3, 0), 1, "other").join()).isEqualTo(decided);
    }

    @Tag("medium")
    @Test
    void a_member_without_a_journal_does_not_vote_in_what_it_has_forgotten() {
        var members = three(voting());
        String decided = propose(kit, members.get(1), 1, "a").join();
        kit.stop(members.get(0));

        var again = spawn(voting(), 3, 0);
        await(kit, () -> status(kit, again).isReady());

        assertThat(status(kit, again).floor()).isOne();
        assertThat(propose(kit, again, 1, "other").join()).isEqualTo(decided);
        assertThat(MemberBehavior.decisionsFrom(again, 1).runWith(Sink.head(), kit.system()))
                .succeedsWithin(Members.LIMIT)
                .isEqualTo(new Decision<>(0, 1, decided));
        assertThat(propose(kit, again, 2, "b").join()).isIn("b", "joined");
    }

    private CompletableFuture<Optional<Decision<String>>> read(
            ActorRef<Command<String, String>> member, long instance) {
        CompletionStage<Optional<Decision<String>>> read = AskPattern.askWithStatus(
                member, replyTo -> new MemberBehavior.Read<>(instance, replyTo), Members.LIMIT, kit.scheduler());
        return read.toCompletableFuture();
    }

    @Test
    void a_read_gives_the_decision_or_none_and_proposes_nothing() {
        var member = alone(SupervisorStrategy.stop());

        assertThat(read(member, 1).join()).contains(new Decision<>(0, 1, "a"));
        assertThat(read(member, 2).join()).isEmpty();
        assertThat(propose(kit, member, 2, "b").join()).isEqualTo("b");
        assertThatThrownBy(read(member, 0)::join)
                .cause()
                .hasMessage("cannot read in instance 0; choose an instance number from 1 to 2^62");
    }

    @Tag("medium")
    @Test
    void a_read_fails_beside_one_silent_peer_if_all_must_answer() {
        var members = three(voting().readQuorum(ReadQuorum.ALL));

        kit.stop(members.get(2));

        fails(read(members.get(0), 1), RejectedExecutionException.class);
    }

    @Tag("medium")
    @Test
    void a_read_of_a_forgotten_decision_fails() {
        ActorTestKit forgetful = Members.kit("earshot.member.results = 64");
        try {
            var member = forgetful.spawn(voting().create("votes", 1, 0));
            for (int i = 1; i <= 70; i++) {
                propose(forgetful, member, i, "a").join();
            }

            fails(read(member, 1), NoResultException.class);
        } finally {
            forgetful.shutdownTestKit();
        }
    }

    @Tag("medium")
    @Test
    void timers_close_the_rounds_of_a_stopped_coordinator() {
        var members = three(voting());
        kit.stop(members.get(0));

        assertThat(propose(kit, members.get(1), 1, "b").join()).isIn("b", "joined");
    }

    @Tag("medium")
    @Test
    void no_frame_leaves_before_its_sync() {
        var members = three(voting().firstStart(true).disk(() -> disk).joining(any -> "joined"));
        propose(kit, members.get(0), 1, "a").join();
        disk.stall = new CompletableFuture<>();

        var first = propose(kit, members.get(0), 100, "a");
        var second = propose(kit, members.get(0), 101, "a");
        await(kit, () -> disk.isWaiting);
        propose(kit, members.get(1), 2, "b").join();

        assertThat(members.subList(1, 3)).allMatch(it -> status(kit, it).highest() == 2);
        disk.stall.complete(null);
        assertThat(List.of(first.join(), second.join())).isSubsetOf("a", "joined");
    }

    @Test
    void a_stalled_disk_holds_results_back_while_status_and_overload_are_answered() {
        var member = alone(SupervisorStrategy.stop());
        disk.stall = new CompletableFuture<>();

        var open = new ArrayList<>(List.of(propose(kit, member, 2, "b")));
        await(kit, () -> disk.isWaiting);
        IntStream.range(1, 12).forEach(i -> open.add(propose(kit, member, 2, "b")));

        assertThat(status(kit, member).admitted()).isTrue();
        assertThat(open).noneMatch(CompletableFuture::isDone);
        fails(propose(kit, member, 3, "c"), RejectedExecutionException.class);
        disk.stall.complete(null);
        assertThat(open).allMatch(it -> it.join().equals("b"));
        assertThat(disk.threads).isNotEmpty().allMatch(name -> name.contains("blocking-io"));
    }

    @Tag("medium")
    @Test
    void a_disk_that_hangs_in_a_sync_or_at_the_start_shows_in_the_status() {
        HangingDisk syncing = new HangingDisk();
        HangingDisk opening = new HangingDisk();
        var member = three(voting().firstStart(true).disk(() -> syncing)).get(0);
        syncing.hang();
        opening.hang();
        var starting = kit.spawn(voting().firstStart(true).disk(() -> opening).create("other", 1, 0));
        var open = propose(kit, member, 1, "a");

        try {
            assertThat(status(kit, starting).isDiskHung()).isTrue();
            await(kit, () -> status(kit, member).isDiskHung());
            assertThat(status(kit, member).isReady()).isFalse();
            assertThat(status(kit, member).peers().get(1).silentMillis()).isGreaterThanOrEqualTo(3000);
        } finally {
            syncing.resume();
            opening.resume();
        }

        assertThat(open.join()).isIn("a", "joined");
        await(kit, () -> status(kit, member).isReady() && status(kit, starting).isReady());
    }

    @Tag("medium")
    @Test
    void a_successor_waits_for_the_last_write_of_a_stopped_member() {
        var member = alone(SupervisorStrategy.stop());
        disk.stall = new CompletableFuture<>();
        var open = propose(kit, member, 2, "b");
        await(kit, () -> disk.isWaiting);
        kit.stop(member);
        fails(open, CancellationException.class);

        var again = propose(kit, spawn(voting().firstStart(true).disk(() -> disk), 1, 0), 2, "other");
        propose(kit, kit.spawn(voting().create("meanwhile", 1, 0)), 1, "a").join();
        disk.stall.complete(null);

        assertThat(again.join()).isEqualTo("b");
    }

    @Tag("medium")
    @Test
    void a_supervisor_restarts_a_member_from_its_journal() {
        var member = alone(SupervisorStrategy.restart().withStopChildren(false));
        var stream = MemberBehavior.decisions(member).runWith(Sink.queue(), kit.system());
        assertThat(stream.pull().toCompletableFuture().join()).contains(new Decision<>(0, 1, "a"));
        disk.failsNext.set(true);

        fails(propose(kit, member, 2, "lost"), CancellationException.class);

        assertThatThrownBy(stream.pull().toCompletableFuture()::join)
                .hasStackTraceContaining("p0 of the group 'votes' has stopped");
        assertThat(propose(kit, member, 1, "other").join()).isEqualTo("a");
        assertThat(propose(kit, member, 2, "b").join()).isEqualTo("b");
    }

    @Tag("medium")
    @Test
    void a_failed_member_stops_even_if_its_supervisor_resumes() {
        var member = alone(SupervisorStrategy.resume());
        disk.failsNext.set(true);

        fails(propose(kit, member, 2, "lost"), CancellationException.class);

        kit.createTestProbe().expectTerminated(member);
        fails(MemberBehavior.decisions(member).run(kit.system()), akka.stream.WatchedActorTerminatedException.class);
    }

    @Tag("medium")
    @Test
    void a_start_that_fails_answers_the_proposals_of_the_supervisors_stash() {
        AtomicBoolean mounted = new AtomicBoolean(true);
        var builder = voting().firstStart(true).disk(() -> {
            if (!mounted.get()) {
                throw new IllegalStateException("not mounted");
            }
            return disk;
        });
        var backoff = SupervisorStrategy.restartWithBackoff(Duration.ofMillis(300), Duration.ofMillis(300), 0);
        var member =
                kit.spawn(Behaviors.supervise(builder.create("votes", 1, 0)).onFailure(backoff));
        var stream = MemberBehavior.decisionsFrom(member, 2).runWith(Sink.head(), kit.system());
        propose(kit, member, 1, "a").join();
        mounted.set(false);
        disk.failsNext.set(true);
        fails(propose(kit, member, 2, "lost"), CancellationException.class);

        var stashed = IntStream.range(3, 20)
                .mapToObj(i -> propose(kit, member, i, "lost"))
                .toList();

        assertThat(stashed)
                .allSatisfy(it -> assertThatThrownBy(it::join)
                        .hasCauseInstanceOf(CancellationException.class)
                        .hasStackTraceContaining("p0 of the group 'votes' cannot start, because of"
                                + " java.lang.IllegalStateException: not mounted"));
        mounted.set(true);
        await(
                kit,
                () -> propose(kit, member, 2, "b")
                        .exceptionally(any -> "")
                        .join()
                        .equals("b"));
        assertThat(stream.toCompletableFuture().join()).isEqualTo(new Decision<>(0, 2, "b"));
    }

    /** As code in Scala or Kotlin does. */
    @SuppressWarnings("unchecked")
    private static <T extends Throwable> void throwUnchecked(Throwable thrown) throws T {
        throw (T) thrown;
    }

    @Tag("medium")
    @Test
    void a_member_starts_after_its_disk_supplier_has_thrown_a_checked_exception() {
        AtomicBoolean hasThrown = new AtomicBoolean();
        var builder = voting().firstStart(true).disk(() -> {
            if (!hasThrown.getAndSet(true)) {
                throwUnchecked(new IOException("not mounted"));
            }
            return new MemoryDisk();
        });
        var backoff = SupervisorStrategy.restartWithBackoff(Duration.ofMillis(100), Duration.ofMillis(100), 0);

        var member =
                kit.spawn(Behaviors.supervise(builder.create("votes", 1, 0)).onFailure(backoff));

        await(
                kit,
                () -> propose(kit, member, 1, "a")
                        .exceptionally(any -> "")
                        .join()
                        .equals("a"));
    }

    @Tag("medium")
    @Test
    void a_member_that_cannot_start_stops_even_if_its_supervisor_resumes() {
        var member = kit.spawn(Behaviors.supervise(voting().disk(() -> null).create("votes", 1, 0))
                .onFailure(SupervisorStrategy.resume()));

        kit.createTestProbe().expectTerminated(member);
    }

    @Test
    void retries_of_an_undecided_instance_give_way_to_other_proposals() {
        var member = spawn(voting(), 3, 0);
        var retries = IntStream.range(0, 10)
                .mapToObj(i -> propose(kit, member, 1, "a"))
                .toList();
        var second = propose(kit, member, 2, "b");
        await(kit, () -> status(kit, member).undecided() == 2);

        var third = propose(kit, member, 3, "c");
        var fourth = propose(kit, member, 4, "d");
        await(kit, () -> status(kit, member).undecided() == 4);
        spawn(voting().joining(any -> "joined"), 3, 1);
        spawn(voting().joining(any -> "joined"), 3, 2);

        assertThat(List.of(second.join(), third.join(), fourth.join())).isSubsetOf("b", "c", "d", "joined");
        fails(retries.get(0), RejectedExecutionException.class);
        assertThat(retries.subList(1, 10))
                .allMatch(it -> it.join().equals(retries.get(9).join()));
    }

    @Test
    void a_second_actor_for_a_process_is_refused_and_the_first_goes_on() {
        var first = alone(SupervisorStrategy.stop());

        assertThat(failureOf(kit, voting().create("votes", 1, 0)))
                .isInstanceOf(RefusedException.class)
                .hasMessage("p0 of the group 'votes' runs already, as " + first.path()
                        + "; give each actor a process of its own, or wait until that one has stopped");
        assertThat(propose(kit, first, 2, "b").join()).isEqualTo("b");
    }

    @Tag("medium")
    @Test
    void bad_input_is_answered_and_the_journal_of_another_group_is_refused() {
        var member = alone(SupervisorStrategy.stop());

        fails(propose(kit, member, 0, "a"), IllegalArgumentException.class);
        assertThat(propose(kit, member, 2, "b").join()).isEqualTo("b");
        assertThatThrownBy(() -> voting().create("../up", 3, 0)).hasMessageStartingWith("the group is named '../up'");
        assertThatThrownBy(() -> voting().create("votes", 3, 3)).hasMessageStartingWith("there is no process 3");
        assertThat(failureOf(kit, voting().disk(() -> disk.memory).create("other", 1, 0)))
                .isInstanceOf(RefusedException.class);
    }

    @Test
    void a_full_mailbox_answers_and_so_does_that_of_a_stopped_actor() {
        CompletableFuture<Behavior<Command<String, String>>> blocked = new CompletableFuture<>();
        ActorRef<Command<String, String>> member =
                kit.spawn(Behaviors.setup(context -> blocked.join()), MemberBehavior.props());
        var queued = IntStream.rangeClosed(1, 32)
                .mapToObj(i -> propose(kit, member, i, "a"))
                .toList();

        fails(propose(kit, member, 33, "a"), RejectedExecutionException.class);

        blocked.complete(Behaviors.stopped());
        queued.forEach(it -> fails(it, CancellationException.class));
    }

    @Test
    void a_slow_stream_holds_proposals_back_and_loses_nothing() {
        var member = alone(SupervisorStrategy.stop());
        var stream = MemberBehavior.decisions(member).runWith(Sink.queue(), kit.system());

        int next = 2;
        while (next < 100
                && propose(kit, member, next, "a")
                        .handle((value, busy) -> busy == null)
                        .join()) {
            next++;
        }

        assertThat(next).isBetween(6, 99);
        for (int i = 1; i < next; i++) {
            assertThat(stream.pull().toCompletableFuture().join()).contains(new Decision<>(0, i, "a"));
        }
        assertThat(propose(kit, member, next, "b").join()).isEqualTo("b");
    }

    @Tag("medium")
    @Test
    void a_stream_that_the_other_members_outrun_fails() {
        var members = three(voting());
        propose(kit, members.get(1), 1, "a").join();
        var stream = MemberBehavior.decisions(members.get(1)).runWith(Sink.queue(), kit.system());
        stream.pull().toCompletableFuture().join();

        for (int i = 2; i < 100; i++) {
            propose(kit, members.get(0), i, "a").join();
        }
        await(
                kit,
                () -> status(kit, members.get(1)).highest() == 99
                        && status(kit, members.get(1)).undecided() == 0);

        List<Object> backlog = new ArrayList<>();
        assertThatThrownBy(() -> IntStream.range(2, 100)
                        .forEach(i ->
                                backlog.add(stream.pull().toCompletableFuture().join())))
                .hasCauseInstanceOf(BufferOverflowException.class)
                .hasMessageContaining("and lacks instance ");
        assertThat(backlog).hasSizeGreaterThanOrEqualTo(20);
    }

    @Test
    void coordinated_shutdown_closes_the_journal_after_entities_and_singletons_have_stopped() {
        var member = alone(SupervisorStrategy.restart());
        CompletableFuture<String> late = new CompletableFuture<>();
        Supplier<CompletionStage<Done>> ask =
                () -> propose(kit, member, 2, "b").thenApply(late::complete).thenApply(any -> Done.done());
        CoordinatedShutdown.get(kit.system()).addTask(CoordinatedShutdown.PhaseClusterExiting(), "ask", ask);
        CompletableFuture<Integer> openDisks = new CompletableFuture<>();
        Supplier<CompletionStage<Done>> look = () -> {
            openDisks.complete(disk.open.get());
            return CompletableFuture.completedFuture(Done.done());
        };
        CoordinatedShutdown.get(kit.system()).addTask(CoordinatedShutdown.PhaseClusterShutdown(), "look", look);

        CoordinatedShutdown.get(kit.system()).runAll(CoordinatedShutdown.unknownReason());

        assertThat(openDisks.join()).isZero();
        assertThat(late).isCompletedWithValue("b");
    }

    @Test
    void a_member_that_starts_during_shutdown_stops() {
        CompletableFuture<Done> leaving = new CompletableFuture<>();
        CompletableFuture<Done> left = new CompletableFuture<>();
        Supplier<CompletionStage<Done>> hold = () -> {
            leaving.complete(Done.done());
            return left;
        };
        CoordinatedShutdown.get(kit.system()).addTask(CoordinatedShutdown.PhaseClusterShutdown(), "hold", hold);
        CoordinatedShutdown.get(kit.system()).runAll(CoordinatedShutdown.unknownReason());
        leaving.join();

        kit.createTestProbe().expectTerminated(spawn(voting(), 1, 0));

        left.complete(Done.done());
    }

    @Test
    void a_group_runs_in_the_system_leaves_it_running_and_ends_with_it() {
        GroupBuilder<String, String> builder = Group.of(3, ToyLastVoting<String>::new);
        List<String> inputs = List.of("a", "a", "a");
        try (var group = builder.start(kit.system())) {
            assertThat(group.propose(inputs).toCompletableFuture().join().value())
                    .isEqualTo("a");
            assertThat(kit.system().printTree()).contains("earshot-group");
        }
        await(kit, () -> !kit.system().printTree().contains("earshot-group"));
        var second = builder.start(kit.system());
        second.crash(Pid.of(0));
        second.crash(Pid.of(1));
        var open = second.propose(inputs).thenApply(Decisions::value);

        CoordinatedShutdown.get(kit.system()).runAll(CoordinatedShutdown.unknownReason());

        fails(open, CancellationException.class);
        fails(second.propose(inputs), RejectedExecutionException.class);
        assertThatThrownBy(() -> builder.threads(2).start(kit.system())).isInstanceOf(RefusedException.class);
    }

    /** Members of different releases meet in a rolling upgrade, so the key, the names and the messages are frozen. */
    @Test
    void a_peer_is_found_by_its_key_and_name_and_gets_frames_or_an_objection() {
        var key = ServiceKey.create(Object.class, "earshot-votes");
        var member = spawn(voting(), 2, 0);
        TestProbe<Object> peer = kit.createTestProbe();
        TestProbe<Object> younger = kit.createTestProbe();

        var first = kit.spawn(Behaviors.monitor(Object.class, peer.ref(), Behaviors.ignore()), "p1-1-ab");
        kit.system().receptionist().tell(Receptionist.register(key, first));
        peer.expectMessageClass(byte[].class);

        var second =
                kit.spawn(Behaviors.monitor(Object.class, younger.ref(), Behaviors.ignore()), "p0-99999999999999-ab");
        kit.system().receptionist().tell(Receptionist.register(key, second));
        younger.expectMessage(member.path().toString());
    }

    @Test
    void the_defaults_set_no_key_of_akka() {
        assertThat(ConfigFactory.parseFile(new File("src/main/resources/reference.conf"))
                        .root())
                .containsOnlyKeys("earshot");
    }
}
