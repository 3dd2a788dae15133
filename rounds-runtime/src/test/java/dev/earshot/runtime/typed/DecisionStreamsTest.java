package dev.earshot.runtime.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.SinkQueueWithCancel;
import akka.stream.javadsl.Source;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DecisionStreamsTest {
    private final ActorTestKit kit = Members.kit("earshot.member.results = 64");
    private final DoubtfulDisk disk = new DoubtfulDisk();
    private final ActorRef<Command<String, String>> member = kit.spawn(Behaviors.supervise(
                    Members.voting().disk(() -> disk).firstStart(true).create("votes", 1, 0))
            .onFailure(SupervisorStrategy.restart().withLoggingEnabled(false)));

    /** Can report a failure of a write that it has stored. */
    private static final class DoubtfulDisk implements Disk {
        final MemoryDisk memory = new MemoryDisk();
        volatile boolean failsNext;

        @Override
        public Optional<byte[]> read() {
            return memory.read();
        }

        @Override
        public void write(int offset, byte[] sectors) throws IOException {
            memory.write(offset, sectors);
            report();
        }

        @Override
        public void replace(byte[] sectors, int size) throws IOException {
            memory.replace(sectors, size);
            report();
        }

        private void report() throws IOException {
            if (failsNext) {
                failsNext = false;
                throw new IOException("sync failed");
            }
        }

        @Override
        public boolean acceptsLoss() {
            return true;
        }

        @Override
        public void close() {}
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    private void decide(long first, long last) {
        LongStream.rangeClosed(first, last)
                .forEach(i -> Members.propose(kit, member, i, "tea").join());
    }

    private void restartIn(long instance) {
        disk.failsNext = true;
        assertThatThrownBy(() -> decide(instance, instance))
                .cause()
                .isInstanceOf(CancellationException.class)
                .hasMessageContaining("sync failed")
                .cause()
                .hasMessageContaining("cannot be written");
    }

    /** A stream that has delivered instance 1. */
    private SinkQueueWithCancel<Decision<String>> stalled(Source<Decision<String>, ?> source) {
        var stream = source.runWith(Sink.queue(), kit.system());
        decide(1, 1);
        expect(stream, 1, 1);
        return stream;
    }

    private static void expect(SinkQueueWithCancel<Decision<String>> stream, long first, long last) {
        for (long i = first; i <= last; i++) {
            assertThat(stream.pull().toCompletableFuture().join()).contains(new Decision<>(0, i, "tea"));
        }
    }

    private void expectGap(Source<Decision<String>, ?> source, long first, long last) {
        assertThatThrownBy(source.run(kit.system()).toCompletableFuture()::join)
                .cause()
                .isInstanceOfSatisfying(
                        DecisionGapException.class,
                        gap -> assertThat(List.of(gap.first(), gap.last())).containsExactly(first, last));
    }

    @Tag("medium")
    @Test
    void a_backlog_beyond_the_retained_results_is_delivered_and_the_next_run_names_its_gap() {
        var stream = stalled(MemberBehavior.decisions(member));
        decide(2, 200);
        restartIn(201);
        decide(202, 300);

        expect(stream, 2, 200);
        assertThatThrownBy(stream.pull().toCompletableFuture()::join).hasStackTraceContaining("has stopped");
        expectGap(MemberBehavior.decisions(member), 201, 236);
        expect(MemberBehavior.decisions(member).runWith(Sink.queue(), kit.system()), 237, 300);
    }

    @Test
    void a_stream_from_an_instance_outlives_a_restart_and_drains_after_a_stop() {
        var stream = stalled(MemberBehavior.decisionsFrom(member, 1));
        decide(2, 25);
        restartIn(26);
        decide(27, 30);
        kit.stop(member);

        expect(stream, 2, 30);
        assertThatThrownBy(stream.pull().toCompletableFuture()::join).hasStackTraceContaining("has stopped");
    }

    @Test
    void a_stream_delivers_the_instances_from_which_a_restart_without_the_journal_bars_its_member() {
        var own = new AtomicReference<DoubtfulDisk>();
        var sharing = Members.voting().sharingProposals().disk(MemoryDisk::new).firstStart(true);
        var proposer = kit.spawn(sharing.create("three", 3, 0));
        kit.spawn(sharing.create("three", 3, 1));
        sharing.disk(() -> own.updateAndGet(old -> new DoubtfulDisk()));
        var forgetful = kit.spawn(Behaviors.supervise(sharing.create("three", 3, 2))
                .onFailure(SupervisorStrategy.restart().withLoggingEnabled(false)));
        var stream = MemberBehavior.decisionsFrom(forgetful, 1).runWith(Sink.queue(), kit.system());
        Members.propose(kit, proposer, 1, "tea").join();
        expect(stream, 1, 1);

        own.get().failsNext = true;
        Members.propose(kit, proposer, 2, "tea").join();

        // the new incarnation learns instance 1 again, before or after instance 2
        var next = stream.pull().toCompletableFuture().join();
        if (next.orElseThrow().instance() == 1) {
            next = stream.pull().toCompletableFuture().join();
        }
        assertThat(next).contains(new Decision<>(0, 2, "tea"));
    }

    @Test
    void a_reader_that_resumes_too_late_is_told_what_is_forgotten() {
        decide(1, 100);

        expectGap(MemberBehavior.decisionsFrom(member, 10), 10, 36);
        var stream = MemberBehavior.decisionsFrom(member, 37).runWith(Sink.queue(), kit.system());
        expect(stream, 37, 100);
        decide(101, 101);
        expect(stream, 101, 101);
    }

    @Tag("medium")
    @Test
    void back_pressure_begins_while_the_backlog_is_retained() {
        stalled(MemberBehavior.decisionsFrom(member, 1));

        assertThatThrownBy(() -> decide(2, 64)).hasCauseInstanceOf(RejectedExecutionException.class);
    }
}
