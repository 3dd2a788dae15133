package dev.earshot.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.akka.cluster.ClusterCarrier;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.client.Client;
import dev.earshot.runtime.client.Contact;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.journal.HangingDisk;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.metrics.Meters;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.runtime.wire.Endpoint;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.SenderJournalPosition;
import dev.earshot.runtime.wire.Token;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.plumbing.FolderTree;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members that share nothing but a network of bytes. */
@Timeout(600)
class MemberTest {
    @TempDir
    Path folder;

    private GroupConfig group;
    private final Map<Integer, Member<String, String>> members = new TreeMap<>();
    private final Map<Integer, Consumer<byte[]>> ears = new ConcurrentHashMap<>();
    private final Set<Integer> hasRun = new HashSet<>();
    private final AtomicLong frames = new AtomicLong();
    private final List<String> notices = new CopyOnWriteArrayList<>();

    private void file(String more) throws IOException {
        file(3, more);
    }

    private void file(int n, String more) throws IOException {
        group = GroupConfig.read(
                Loopback.write(folder, n, "policy.timeout = \"backoff(20ms, factor 2, cap 5s)\"\n" + more));
    }

    private MemberBuilder<String, String, ToyLastVoting<String>> onCluster() {
        return Member.of(ToyLastVoting<String>::new).values(String.class).notices(notices::add);
    }

    private MemberBuilder<String, String, ToyLastVoting<String>> builder(int p) {
        return onCluster().carrier(new Carrier() {
            @Override
            public void open(Consumer<byte[]> arrived, Consumer<RuntimeException> failed) {
                ears.put(p, arrived);
            }

            @Override
            public void send(int to, byte[] frame) {
                frames.incrementAndGet();
                ears.getOrDefault(to, lost -> {}).accept(frame);
            }

            @Override
            public void close() {
                ears.remove(p);
            }
        });
    }

    private void start(int... processes) {
        for (int p : processes) {
            start(p, builder(p));
        }
    }

    private void start(int p, MemberBuilder<String, String, ?> builder) {
        members.put(p, builder.firstStart(!hasRun.contains(p)).join(group, "p" + p));
    }

    private void foundAndStop(int n) {
        start(IntStream.range(0, n).toArray());
        members.keySet().forEach(p -> until(p, MemberStatus::isReady));
        stopAll();
    }

    private void stop(int p) {
        members.remove(p).close();
        hasRun.add(p);
    }

    @AfterEach
    void stopAll() {
        List.copyOf(members.keySet()).forEach(this::stop);
    }

    private static <T> T get(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw (RuntimeException) e.getCause();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private MemberStatus until(int p, Predicate<MemberStatus> condition) {
        return Stream.generate(() -> {
                    LockSupport.parkNanos(2_000_000);
                    assertThat(Thread.interrupted()).as("the time is up").isFalse();
                    return get(members.get(p).status());
                })
                .filter(condition)
                .findFirst()
                .orElseThrow();
    }

    /** All that are up propose, and agree. */
    private String decide(long instance, String value) {
        List<String> results =
                members.keySet().stream()
                        .map(p -> members.get(p).propose(instance, value + " of p" + p))
                        .toList()
                        .stream()
                        .map(MemberTest::get)
                        .distinct()
                        .toList();
        assertThat(results).hasSize(1);
        return results.get(0);
    }

    private BlockingQueue<Decision<String>> follow(int p) {
        BlockingQueue<Decision<String>> all = new LinkedBlockingQueue<>();
        members.get(p).decisions().subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(Decision<String> decision) {
                all.add(decision);
            }

            @Override
            public void onError(Throwable thrown) {}

            @Override
            public void onComplete() {}
        });
        return all;
    }

    @Test
    void decisions_are_given_out_again_after_a_restart_and_unused_numbers_stay_free() throws Exception {
        file("");
        start(0, 1, 2);
        String decided = decide(3, "first");
        stopAll();

        start(1);
        assertThat(follow(1).take()).isEqualTo(new Decision<>(0, 3, decided));
        start(2);

        assertThat(decide(3, "second")).isEqualTo(decided);
        assertThat(decide(2, "second")).startsWith("second");
    }

    @Test
    void an_undecided_instance_goes_on_after_a_restart_and_others_join_it() throws Exception {
        file("");
        start(0, 1, 2);
        decide(1, "first");
        stop(0);
        stop(2);
        CompletionStage<String> cut = members.get(1).propose(2, "kept");
        until(1, it -> it.round() > 1);
        stop(1);
        assertThat(cut).isCancelled();

        start(1);
        start(2, builder(2).joining(instance -> "later"));

        assertThat(get(members.get(1).propose(2, "another"))).isEqualTo("kept");
    }

    @Tag("medium")
    @Test
    void who_has_lost_its_journal_takes_no_part_where_it_may_have_voted() throws Exception {
        file("");
        start(0, 1, 2);
        decide(1, "all");
        stop(2);
        String decided = decide(2, "first");
        stopAll();
        Files.delete(folder.resolve("journal/p0/journal"));

        start(0, 2);
        Files.createFile(folder.resolve("journal/p0/.accept-loss"));
        // they meet before p2 hears of instance 2, so only p1 can name the right floor
        until(0, it -> it.peers().get(2).silentMillis() >= 0);
        CompletionStage<String> forgetful = members.get(0).propose(2, "second");
        CompletionStage<String> ignorant = members.get(2).propose(2, "second");
        until(2, it -> it.round() > 8 || it.undecided() == 0);
        start(1);

        assertThat(get(ignorant)).isEqualTo(decided);
        // it may ask the others in vain before it has learned the result
        assertThat(get(forgetful.exceptionally(unknown -> decided))).isEqualTo(decided);
        until(0, MemberStatus::isReady);
        assertThat(get(members.get(0).propose(2, "second"))).isEqualTo(decided);
        assertThat(get(members.get(0).read(1))).contains(get(members.get(1).propose(1, "again")));
        assertThat(get(members.get(0).read(3))).isEmpty();
        assertThat(decide(3, "third")).startsWith("third");
        assertThat(notices)
                .contains(
                        "p0 is admitted as a new process: it takes no part in instances up to 2, in which it may have voted");
    }

    @Tag("medium")
    @Test
    void who_comes_when_all_others_have_forgotten_gives_the_instance_up() throws Exception {
        file("results = 64");
        start(0, 1, 2);
        decide(1, "all");
        stop(2);
        decide(2, "old");
        IntStream.of(0, 1).forEach(p -> until(p, it -> it.live() == 0));
        LongStream.rangeClosed(3, 2 + 64).forEach(instance -> decide(instance, "new"));
        IntStream.of(0, 1).forEach(p -> until(p, it -> it.live() == 0));

        start(2);

        assertThatThrownBy(() -> get(members.get(2).propose(2, "late"))).isInstanceOf(NoResultException.class);
        assertThat(get(members.get(2).propose(2 + 64, "late"))).startsWith("new");
    }

    @Tag("medium")
    @Test
    void a_disk_that_fails_at_any_write_stops_the_member_and_loses_nothing_that_was_told() throws Exception {
        file("");
        start(1, 2);
        MemoryDisk disk = new MemoryDisk();
        start(0, builder(0).disk(disk));
        long instance = 1;
        Map<Long, String> told = new TreeMap<>(Map.of(instance, decide(instance, "first")));
        for (int write = 0; write < 12; write++) {
            boolean durable = write % 2 == 0;
            stop(0);
            disk.fail(1 + write / 2, () -> durable);
            start(0, builder(0).disk(disk));
            try {
                while (true) {
                    told.put(++instance, decide(instance, "first"));
                }
            } catch (CancellationException e) {
                assertThatThrownBy(() -> get(members.get(0).stopped()))
                        .hasMessageStartingWith("the journal in memory cannot be written: the power failed;");
            }
            start(0, builder(0).disk(disk));
            told.put(instance, decide(instance, "second"));
        }
        stopAll();

        start(0, builder(0).disk(disk));

        told.forEach((number, value) ->
                assertThat(get(members.get(0).propose(number, "third"))).isEqualTo(value));
    }

    @Tag("medium")
    @Test
    void a_disk_that_hangs_shows_in_the_status_also_to_a_client() throws Exception {
        file(1, "");
        HangingDisk disk = new HangingDisk();
        start(0, builder(0).disk(disk));
        decide(1, "a");
        disk.hang();
        var open = members.get(0).propose(2, "b");

        try {
            assertThat(until(0, MemberStatus::isDiskHung).isReady()).isFalse();
            assertThat(Contact.all(group, false).get(0).status()).get().matches(MemberStatus::isDiskHung);
        } finally {
            disk.resume();
        }

        assertThat(get(open)).isEqualTo("b");
        until(0, MemberStatus::isReady);
    }

    @Test
    void a_paused_member_tells_nothing_until_its_pause_ends() throws Exception {
        file("journal = none");
        start(0, 1, 2);
        decide(1, "all");
        members.get(1).pause(Duration.ofMillis(1));
        members.get(2).pause(Duration.ofDays(1));

        CompletionStage<String> paused = members.get(2).propose(2, "a");
        members.get(0).propose(2, "a");

        assertThat(get(members.get(1).propose(2, "a"))).isEqualTo("a");
        assertThat(get(members.get(2).status()).undecided()).isOne();
        assertThat(paused).isNotDone();
    }

    @Test
    void a_thousand_groups_share_frames_and_leave_nothing_live() throws Exception {
        assertGroups(1_000);
    }

    @Tag("heavy")
    @Test
    void ten_thousand_groups_share_frames_and_leave_nothing_live() throws Exception {
        assertGroups(10_000);
    }

    private void assertGroups(int groups) throws Exception {
        file("groups = " + groups + "\nmost-instances = " + groups + "\npolicy.timeout = 10s");
        start(0, 1, 2);
        members.keySet().forEach(p -> until(p, MemberStatus::isReady));
        List<CompletionStage<String>> results = new ArrayList<>();
        for (int g = 0; g < groups; g++) {
            for (Member<String, String> member : members.values()) {
                results.add(member.propose(g, 1, "g" + g));
            }
        }

        IntStream.range(0, results.size())
                .forEach(i -> assertThat(get(results.get(i))).isEqualTo("g" + i / 3));
        members.keySet().forEach(p -> until(p, it -> it.live() == 0));
        assertThat(frames.get())
                .as("frames for %d messages of rounds", 8 * groups)
                .isLessThan(8L * groups);
        stopAll();
        start(0);
        assertThat(get(members.get(0).propose(groups - 1, 1, "other"))).isEqualTo("g" + (groups - 1));
    }

    @Tag("medium")
    @Test
    void large_values_are_spread_over_frames_and_too_large_ones_refused() throws Exception {
        file("journal = none");
        start(0, 1);
        String large = "0".repeat(16_000);
        List<CompletionStage<String>> results = new ArrayList<>();
        LongStream.rangeClosed(1, 60)
                .forEach(i -> members.values().forEach(member -> results.add(member.propose(i, large))));
        start(2);

        assertThat(results).allMatch(it -> get(it).equals(large));
        assertThatThrownBy(() -> members.get(0).propose(99, large + large))
                .hasMessageContaining("and the limit is 16384");
    }

    @Test
    void what_floods_a_member_is_dropped_and_counted() throws Exception {
        file("most-instances = 2");
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        start(0, builder(0).meters(Meters.in(registry)));
        CompletionStage<String> first = members.get(0).propose(1, "a");
        members.get(0).propose(2, "a");
        assertThatThrownBy(() -> get(members.get(0).propose(3, "a"))).isInstanceOf(RejectedExecutionException.class);
        // on the thread of the member, so that it reads none of them meanwhile
        CompletionStage<Void> flooded = first.thenRun(
                () -> IntStream.range(0, 1000).forEach(i -> ears.get(0).accept(new byte[100_000])));
        start(1, builder(1).joining(instance -> "b"));
        start(2, builder(2).joining(instance -> "c"));
        get(flooded);

        assertThat(decide(4, "after")).isNotNull();
        assertThat(registry.get("earshot.dropped").functionCounter().count()).isGreaterThan(900);
        assertThat(registry.get("earshot.refused").functionCounter().count()).isGreaterThan(80);
        assertThat(registry.get("earshot.rounds")
                        .tag("cause", "enough")
                        .functionCounter()
                        .count())
                .isPositive();
        assertThat(registry.get("earshot.decision").timer().count()).isBetween(2L, 3L);
    }

    @Test
    void other_code_and_the_journal_of_another_process_are_refused() throws Exception {
        file("");
        start(0);
        assertThatThrownBy(() -> start(1, builder(1).values(Long.class)))
                .hasMessageContainingAll("p0 at ", "does not fit: the value type is `Long` here and `String` there");
        assertThat(folder.resolve("journal/p1")).doesNotExist();
        start(1, 2);
        decide(1, "a");
        stopAll();

        assertThatThrownBy(() -> start(1, builder(1).disk(new FileDisk(folder.resolve("journal/p0")))))
                .hasMessageContainingAll("belongs to p0 of 'local'", "not to p1 of 'local'");
        assertThatThrownBy(() -> builder(1).firstStart(true).join(group, "p1"))
                .hasMessageStartingWith("p1 has run before");
    }

    @Test
    void a_client_proposes_through_one_member() throws Exception {
        file("");
        start(0, 1, 2);
        members.keySet().forEach(p -> until(p, MemberStatus::isReady));
        try (Client client = Client.connect(
                group,
                Protocol.of(ToyLastVoting<String>::new),
                new Client.Settings(String.class, PidSet.of(Pid.of(2)), 0, Duration.ZERO, false))) {
            String told = (String) get(client.propose(client.next(), List.of("a", "b", "c")))
                    .of(Pid.of(2))
                    .value()
                    .orElseThrow();

            assertThat(told).isIn("a", "b", "c").isEqualTo(decide(1, "later"));
            assertThat(Contact.all(group, false))
                    .hasSize(3)
                    .allMatch(it -> it.status().orElseThrow().highest() == 1);
        }
    }

    private Client clientOfAll() throws InterruptedException {
        return Client.connect(
                group,
                Protocol.of(ToyLastVoting<String>::new),
                new Client.Settings(String.class, PidSet.all(3), 0, Duration.ofMinutes(5), false));
    }

    @Test
    void a_client_waits_for_members_that_were_not_admitted_when_it_connected() throws Exception {
        file("");
        start(0, 1, 2);
        decide(1, "a");
        stop(2);
        FolderTree.delete(folder.resolve("journal/p2"));
        start(2);
        try (Client client = clientOfAll()) {
            var outcomes = client.propose(2, List.of("b", "b", "b"));
            get(members.get(0).propose(2, "b"));
            get(members.get(1).propose(2, "b"));
            Files.createFile(folder.resolve("journal/p2/.accept-loss"));

            assertThat(get(outcomes).of(Pid.of(2)).value()).contains("b");
        }
    }

    @Tag("medium")
    @Test
    void the_bursts_of_two_clients_are_decided_at_all_members() throws Exception {
        file("most-instances = 16");
        start(0, 1, 2);
        try (Client odd = clientOfAll();
                Client even = clientOfAll()) {
            var all = LongStream.rangeClosed(1, 1000)
                    .mapToObj(i -> (i % 2 == 0 ? even : odd).propose(i, List.of("a", "a", "a")))
                    .toList();

            assertThat(all).allSatisfy(it -> assertThat(get(it).value()).isEqualTo("a"));
        }
    }

    @Test
    void a_subscription_gets_the_missed_results_and_then_the_gap() throws IOException {
        file("");
        start(0, 1, 2);
        decide(1, "a");
        stop(2);
        decide(2, "b");
        decide(3, "c");
        for (int p = 0; p < 2; p++) {
            until(p, it -> it.live() == 0);
            get(members.get(p).forget(2));
        }
        start(2);
        until(2, MemberStatus::isReady);
        List<Long> got = new CopyOnWriteArrayList<>();
        CompletableFuture<Throwable> failure = new CompletableFuture<>();

        members.get(2).decisions().subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(Decision<String> decision) {
                got.add(decision.instance());
            }

            @Override
            public void onError(Throwable cause) {
                failure.complete(cause);
            }

            @Override
            public void onComplete() {}
        });

        assertThat(get(failure))
                .isInstanceOf(NoResultException.class)
                .hasMessageStartingWith("the subscription has a gap from instance 2 to 2: ");
        assertThat(got).containsExactlyInAnyOrder(1L, 3L);
    }

    @Tag("slow")
    @Test
    void on_a_cluster_the_certificate_of_p2_does_not_speak_for_p1_and_the_rest_decide() throws Exception {
        file("tls {}");
        group.makeTestCertificates();
        foundAndStop(3);
        ClusterCarrier own = new ClusterCarrier(group, "p2", group.tls("p2", false, notice -> {}));
        ActorSystem<Void> system = own.system(Behaviors.empty(), ConfigFactory.load());
        AtomicInteger overheard = new AtomicInteger();
        try (ClusterCarrier impostor = new ClusterCarrier(group, "p1", group.tls("p2", false, notice -> {}))) {
            impostor.open(frame -> overheard.incrementAndGet(), failure -> {});
            start(0, onCluster());
            start(2, onCluster().carrier(own));
            ByteWriter forged = new ByteWriter();
            Wire.writeHeader(1, new Token(1, 2), new SenderJournalPosition(1, 0), forged);
            new Wire("local", 3, 1, Protocol.of(ToyLastVoting<String>::new), String.class, false)
                    .write(new Frame.Input(0, 0, 77, "forged"), forged);

            assertThat(decide(1, "a")).startsWith("a");
            own.send(0, forged.take());
            MemberStatus status = until(
                    0,
                    it -> it.peers().get(2).hint().equals("up")
                            && notices.stream().anyMatch(said -> said.contains("claims to be from p1")));

            assertThat(status.highest()).isOne();
            assertThat(status.refused()).isGreaterThan(1);
            assertThat(overheard).hasValue(0);
            assertThat(notices)
                    .anyMatch(said -> said.endsWith("it names [earshot://local/p2] and not earshot://local/p1"));
            stopAll();
        } finally {
            system.terminate();
            get(system.getWhenTerminated());
        }
    }

    @Tag("medium")
    @Test
    void two_stragglers_do_not_keep_each_other_in_what_the_majority_has_forgotten() throws Exception {
        file(5, "results = 64");
        foundAndStop(5);
        start(0, 1, 2);
        decide(1, "old");
        members.keySet().forEach(p -> until(p, it -> it.live() == 0));
        LongStream.rangeClosed(2, 1 + 64).forEach(instance -> decide(instance, "new"));
        members.keySet().forEach(p -> until(p, it -> it.live() == 0));

        start(3, 4);

        for (CompletionStage<String> late :
                List.of(members.get(3).propose(1, "late"), members.get(4).propose(1, "late"))) {
            assertThatThrownBy(() -> get(late)).isInstanceOf(NoResultException.class);
        }
    }

    @Tag("medium")
    @Test
    void members_that_are_full_of_different_instances_decide_them_all() throws Exception {
        file("most-instances = 2");
        List<CompletionStage<String>> results = new ArrayList<>();
        Map<Integer, Consumer<byte[]>> deaf = new HashMap<>();
        for (int p = 0; p < 3; p++) {
            start(p, builder(p).joining(instance -> "joined"));
            deaf.put(p, ears.remove(p));
            results.add(members.get(p).propose(10 * p + 1, "own"));
            results.add(members.get(p).propose(10 * p + 2, "own"));
        }

        ears.putAll(deaf);

        assertThat(results).allSatisfy(it -> assertThat(get(it)).isIn("own", "joined"));
    }

    @Tag("medium")
    @Test
    void an_instance_that_needs_a_member_who_is_barred_from_it_gives_way() throws Exception {
        file("most-instances = 1\njournal = none");
        start(0, 1, 2);
        decide(1, "all");
        CompletionStage<String> stuck = members.get(0).propose(2, "alone");
        until(0, it -> it.undecided() == 1);
        stop(1);
        start(1);

        until(0, it -> {
            members.get(0).propose(3, "next");
            return stuck.toCompletableFuture().isDone();
        });

        assertThatThrownBy(() -> get(stuck)).isInstanceOf(NoResultException.class);
    }

    @Tag("heavy")
    @Test
    void results_that_would_outgrow_a_checkpoint_are_kept_beside_it() throws Exception {
        file(1, "");
        start(0);
        String large = "0".repeat(16_000);
        for (int from = 1; from < 4500; from += 500) {
            LongStream.range(from, from + 500)
                    .mapToObj(i -> members.get(0).propose(i, large))
                    .toList()
                    .forEach(MemberTest::get);
        }
        stop(0);

        start(0);

        assertThat(get(members.get(0).status()).journalBytes()).isLessThan(64 << 20);
        stop(0);
        start(0);
        assertThat(get(members.get(0).propose(4500, "other"))).isEqualTo(large);
        assertThat(get(members.get(0).propose(1, "other"))).isEqualTo(large);
    }

    @Tag("medium")
    @Test
    void strangers_who_say_nothing_are_hung_up_on_and_keep_no_member_out() throws Exception {
        file(2, "tls {}");
        group.makeTestCertificates();
        start(0, onCluster());
        Endpoint own = group.members().get(0);
        List<Socket> strangers = new ArrayList<>();
        CountDownLatch hungUp = new CountDownLatch(100 - 64);
        try {
            for (int i = 0; i < 100; i++) {
                Socket socket = new Socket(own.host(), own.port());
                strangers.add(socket);
                Daemons.start("stranger", () -> {
                    try {
                        socket.getInputStream().readAllBytes();
                        hungUp.countDown();
                    } catch (IOException reset) {
                        hungUp.countDown();
                    }
                });
            }

            hungUp.await();
            start(1, onCluster());

            assertThat(decide(1, "a")).startsWith("a");
        } finally {
            strangers.forEach(Connection::drop);
        }
    }

    @Test
    void an_interrupt_flag_that_a_callback_leaves_stops_no_member() throws IOException {
        file("");
        start(0, builder(0).joining(instance -> {
            Thread.currentThread().interrupt();
            return "joined";
        }));
        var flagged = members.get(0)
                .propose(1, "a")
                .thenRun(() -> Thread.currentThread().interrupt());
        start(1, 2);

        List.of(1, 2).forEach(p -> members.get(p).propose(1, "a"));
        get(members.get(1).propose(2, "b"));
        until(0, it -> flagged.toCompletableFuture().isDone());

        assertThat(decide(3, "c")).isNotNull();
        assertThat(members.get(0).stopped().toCompletableFuture()).isNotDone();
    }

    @Test
    void a_read_fails_beside_one_silent_peer_if_all_must_answer() throws IOException {
        file("");
        start(0, builder(0).readQuorum(ReadQuorum.ALL));
        start(1, 2);
        decide(1, "a");
        assertThat(get(members.get(0).read(2))).isEmpty();

        stop(2);

        assertThatThrownBy(() -> get(members.get(0).read(2))).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void a_read_that_no_peer_answers_fails_with_advice() throws IOException {
        file("");
        start(0, 1, 2);
        decide(1, "a");

        stop(1);
        stop(2);

        assertThatThrownBy(() -> get(members.get(0).read(2)))
                .isInstanceOf(RejectedExecutionException.class)
                .hasMessage("too few members have answered to tell whether instance 2 is decided; try again, here or at"
                        + " another member; by default all members must answer, unless the algorithm states"
                        + " spec.decidesByMajority()");
    }
}
