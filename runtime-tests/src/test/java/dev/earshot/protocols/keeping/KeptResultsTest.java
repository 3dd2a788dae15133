package dev.earshot.protocols.keeping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.Done;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.AskPattern;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.node.NoResultException;
import dev.earshot.runtime.typed.DecisionGapException;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A member keeps each result until its user gives it up. */
@Tag("medium")
@Timeout(180)
class KeptResultsTest {
    /** So many results of a kilobyte fill the memory's share twice. */
    private static final int MANY = 4000;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path folder;

    private static String value(long instance) {
        return instance + "x".repeat(500);
    }

    private FolderGroup<String, String> archiving(int n) throws IOException {
        var group = new FolderGroup<>(folder, n, LastVoting<String>::new, String.class).startAll();
        group.decide(1, MANY, KeptResultsTest::value);
        for (int start = 0; start < 2; start++) {
            group.stopAll();
            group.startAll();
        }
        assertThat(group.folder(0).resolve("results")).isNotEmptyFile();
        return group;
    }

    private static CompletableFuture<Optional<String>> read(Member<String, String> member, long instance) {
        return member.read(instance).toCompletableFuture();
    }

    private static void assertKeeps(Member<String, String> member, long first, long last) {
        LongStream.rangeClosed(first, last)
                .forEach(i -> assertThat(read(member, i).join()).contains(value(i)));
    }

    private static void assertLacks(Member<String, String> member, long instance) {
        assertThatThrownBy(read(member, instance)::join).hasCauseInstanceOf(NoResultException.class);
    }

    @Test
    void more_small_results_than_the_memory_holds_outlast_restarts() throws IOException {
        try (var group = new FolderGroup<>(folder, 1, LastVoting<Integer>::new, Integer.class).startAll()) {
            group.decide(1, 25_000, i -> (int) -i);
            group.stopAll();
            group.startAll();

            for (long i = 1; i <= 25_000; i += 97) {
                assertThat(group.decide(i, 0)).containsExactly((int) -i);
            }
        }
    }

    @Test
    void a_new_disk_learns_the_archived_results() throws IOException {
        try (var group = archiving(3)) {
            group.stop(1);
            FolderGroup.delete(group.folder(1));
            group.start(1);
            group.awaitReady();
            group.stop(0, 1, 2);
            group.start(1);

            assertKeeps(group.get(1), 1, MANY);
        }
    }

    @Test
    void results_that_are_given_up_stay_so_and_their_numbers_stay_used() throws IOException {
        try (var group = archiving(1)) {
            group.get(0).forget(MANY - 10).toCompletableFuture().join();
            assertLacks(group.get(0), 1);
            group.stopAll();
            group.startAll();

            assertLacks(group.get(0), 1);
            assertLacks(group.get(0), MANY - 10);
            assertKeeps(group.get(0), MANY - 9, MANY);
            assertThatThrownBy(() -> group.decide(1, "again")).hasCauseInstanceOf(NoResultException.class);

            group.get(0).forget(10L * MANY).toCompletableFuture().join();
            group.decide(MANY + 1, MANY + 1, KeptResultsTest::value);
            assertKeeps(group.get(0), MANY + 1, MANY + 1);
        }
    }

    @Test
    void the_setting_bounds_the_archive_too() throws IOException {
        try (var group = archiving(1)) {
            group.stopAll();
            group.configure("results = 2048");
            group.startAll();
            group.decide(MANY + 1, MANY + 100, KeptResultsTest::value);

            assertLacks(group.get(0), MANY + 50 - 2048);
            assertKeeps(group.get(0), MANY + 101 - 2048, MANY + 100);
        }
    }

    @Test
    void a_subscriber_gets_each_archived_and_each_new_result_once() throws IOException {
        try (var group = archiving(1)) {
            List<Long> got = new CopyOnWriteArrayList<>();
            var subscribed = new CompletableFuture<Flow.Subscription>();
            group.get(0).decisions().subscribe(new Flow.Subscriber<>() {
                @Override
                public void onSubscribe(Flow.Subscription subscription) {
                    subscribed.complete(subscription);
                }

                @Override
                public void onNext(Decision<String> decision) {
                    got.add(decision.value().equals(value(decision.instance())) ? decision.instance() : -1);
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onComplete() {}
            });
            Flow.Subscription subscription = subscribed.join();
            group.decide(MANY + 1, MANY + 10, KeptResultsTest::value);
            subscription.request(Long.MAX_VALUE);
            FolderGroup.await(() -> got.size() >= MANY + 10);
            group.decide(MANY + 11, MANY + 11, KeptResultsTest::value);
            FolderGroup.await(() -> got.contains(MANY + 11L));

            assertThat(got.stream().sorted().toList())
                    .isEqualTo(LongStream.rangeClosed(1, MANY + 11).boxed().toList());
        }
    }

    @Test
    void a_missing_or_a_foreign_archive_is_refused() throws IOException {
        try (var group = archiving(1)) {
            group.stopAll();
            Path results = group.folder(0).resolve("results");
            Path aside = Files.move(results, folder.resolve("aside"));
            assertThatThrownBy(() -> group.start(0))
                    .hasMessageContaining("results in " + group.folder(0) + " is damaged");

            Files.move(aside, results);
            Files.move(group.folder(0).resolve("journal"), aside);
            assertThatThrownBy(() -> group.start(0))
                    .hasMessageContaining("has results that the journal beside it does not");

            Files.move(aside, group.folder(0).resolve("journal"));
            group.startAll();
            assertKeeps(group.get(0), 1, MANY);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void only_the_owner_can_read_the_files() throws IOException {
        try (var group = archiving(1);
                Stream<Path> files = Files.walk(group.folder(0))) {
            assertThat(files.toList())
                    .hasSizeGreaterThan(3)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .endsWith("------"));
        }
    }

    @Test
    void an_actor_streams_its_archive_after_a_restart_and_names_what_is_given_up() {
        var config = ConfigFactory.parseMap(Map.of("earshot.member.journal", folder.toString()));
        var behavior = MemberBehavior.of(LastVoting<String>::new)
                .values(String.class)
                .firstStart(true)
                .create("seats", 1, 0);
        ActorTestKit kit = ActorTestKit.create(config);
        try {
            var first = kit.spawn(behavior);
            for (long i = 1; i <= 2 * MANY; i++) {
                var result = propose(kit, first, i);
                if (i % 1000 == 0) {
                    result.join();
                }
            }
            kit.stop(first, PATIENCE);
            var member = kit.spawn(behavior);

            List<Decision<String>> streamed = MemberBehavior.decisionsFrom(member, 1)
                    .take(2 * MANY)
                    .runWith(Sink.seq(), kit.system())
                    .toCompletableFuture()
                    .join();
            assertThat(streamed.stream().map(Decision::value).toList())
                    .isEqualTo(LongStream.rangeClosed(1, 2 * MANY)
                            .mapToObj(KeptResultsTest::value)
                            .toList());
            assertThat(folder.resolve("seats/p0/results")).isNotEmptyFile();

            AskPattern.<Command<String, String>, Done>askWithStatus(
                            member, replyTo -> new MemberBehavior.Forget<>(100, replyTo), PATIENCE, kit.scheduler())
                    .toCompletableFuture()
                    .join();
            var ended = MemberBehavior.decisionsFrom(member, 1).runWith(Sink.ignore(), kit.system());
            assertThatThrownBy(ended.toCompletableFuture()::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            DecisionGapException.class,
                            gap -> assertThat(List.of(gap.first(), gap.last())).containsExactly(1L, 100L));
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static CompletableFuture<Decision<String>> propose(
            ActorTestKit kit, ActorRef<Command<String, String>> member, long instance) {
        return AskPattern.<Command<String, String>, Decision<String>>askWithStatus(
                        member,
                        replyTo -> new MemberBehavior.Propose<>(instance, value(instance), replyTo),
                        PATIENCE,
                        kit.scheduler())
                .toCompletableFuture();
    }
}
