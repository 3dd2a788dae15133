package dev.earshot.log.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.ports.HostPorts;
import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.repair.LogLineage;
import dev.earshot.log.repair.OutageNotices;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.log.store.DiskStore;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.MemoryStore;
import dev.earshot.log.store.SimulatedVolume;
import dev.earshot.log.store.StoreInspection;
import dev.earshot.log.store.WalEntry;
import dev.earshot.log.transit.InFlightMessages;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The member p2, whose peers, clock and syncs the test plays. */
class ReplicaHostTest {
    private static final HostSettings SETTINGS = new HostSettings(8_000, 240_000, 0, 1 << 20);
    private static final SlotProtocol PROTOCOL = SlotProtocol.standard();
    private static final Identity IDENTITY = Identity.of("log", 3, 1, PROTOCOL.protocol(), String.class);
    private static final long DISK = 7;
    private static final MembershipConfig GENESIS =
            new MembershipConfig(List.of(voter("p0"), voter("p1"), voter("p2")), "p0", 0);

    private record Sent(String to, LogMessage message) {}

    private record Echo(String to, String log) {}

    private final List<Sent> sent = new ArrayList<>();
    private final ArrayDeque<Echo> echoes = new ArrayDeque<>();
    private final List<String> lines = new ArrayList<>();
    private final ArrayDeque<Runnable> syncs = new ArrayDeque<>();
    private final ReplicaHost host =
            host(DiskStore.open(new SimulatedVolume(1), "p2", IDENTITY, () -> DISK, syncs::add, () -> {}, 16 << 10));
    private final Replica replica = host.open("a", new Stateless());
    private long now;
    private boolean isRepairing;
    private boolean mayStop;

    @Test
    void a_member_promises_no_lease_while_a_restart_would_leave_it_blank_and_free() {
        receive("p0", 0, new LogMessage.Genesis(GENESIS));
        receive("p0", 0, new LogMessage.Probe(1, true));
        now += SETTINGS.retry();
        host.step();
        syncs.removeFirst().run();
        host.step();
        receive("p0", 0, new LogMessage.Probe(2, true));

        assertThat(sent)
                .extracting(Sent::message)
                .contains(new LogMessage.Probed(1, 0, 0), new LogMessage.Probed(2, 0, SETTINGS.promise()));
    }

    @Test
    void a_member_that_lags_turns_to_another_when_one_sends_no_snapshot() {
        for (; now < 12 * SETTINGS.timeout(); now += SETTINGS.retry()) {
            receive("p0", 100, new LogMessage.Status(true, false));
            receive("p1", 100, new LogMessage.Status(true, false));
        }

        assertThat(sent).contains(new Sent("p0", new LogMessage.Fetch()), new Sent("p1", new LogMessage.Fetch()));
    }

    @Test
    void a_fetch_is_answered_again_only_when_the_first_answer_has_arrived_or_is_lost() {
        receive("p0", 0, new LogMessage.Genesis(GENESIS));
        byte[][] commands = {new byte[InFlightMessages.LARGE / 2]};
        for (int slot = 1; slot <= 3; slot++) {
            RequestChunk chunk = RequestChunk.of(slot, 0, 1, 0, RequestChunk.Kind.COMMAND, commands);
            receive("p0", slot, new LogMessage.Decided(slot, new LogBatch(1, slot, "p0", List.of(chunk))));
        }
        LogPacket fetch = new LogPacket("a", 1, 0, 0, 0, 0, List.of(new LogMessage.Fetch()));

        for (int i = 0; i < 2; i++) {
            host.receive("p1", new LogFrame(DISK, 1, true, List.of(fetch), 0, null));
            host.step();
        }
        assertThat(sent(LogMessage.Decided.class)).hasSize(3);

        now += SETTINGS.retry();
        receive("p1", 0, new LogMessage.Status(true, false));
        receive("p1", 0, new LogMessage.Fetch());
        assertThat(sent(LogMessage.Decided.class)).hasSize(6);
    }

    @ParameterizedTest
    @CsvSource({"p2, p1, true", "p1, p2, false"})
    void of_two_canvasses_that_cross_the_first_in_turn_wins(String first, String second, boolean wins) {
        receive(
                "p0",
                0,
                new LogMessage.Genesis(
                        new MembershipConfig(List.of(voter("p0"), voter(first), voter(second)), "p0", 0)));
        while (sent(LogMessage.PreVote.class).isEmpty() && now < 3 * SETTINGS.timeout()) {
            now += SETTINGS.retry();
            receive("p1", 0, new LogMessage.Status(true, false));
            sync();
        }

        receive("p1", 0, new LogMessage.PreVote(9));
        receive(
                "p1",
                0,
                new LogMessage.PreVoteGranted(
                        sent(LogMessage.PreVote.class).get(0).nonce()));
        sync();

        assertThat(sent).contains(new Sent("p1", new LogMessage.PreVoteGranted(9)));
        assertThat(sent(LogMessage.Wake.class).isEmpty()).isNotEqualTo(wins);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void a_leader_that_stays_more_than_a_window_behind_is_missed(long commit, boolean isMissed) {
        receive("p1", 0, new LogMessage.Genesis(GENESIS));
        for (int slot = 1; slot <= LogLimits.WINDOW + 1; slot++) {
            receive("p1", slot, new LogMessage.Decided(slot, new LogBatch(1, slot, "p1", List.of())));
        }

        for (; now < 3 * SETTINGS.timeout(); now += SETTINGS.retry()) {
            receive("p0", commit, new LogMessage.Status(true, false));
            receive("p1", LogLimits.WINDOW + 1, new LogMessage.Status(true, false));
            sync();
        }

        assertThat(sent(LogMessage.PreVote.class).isEmpty()).isNotEqualTo(isMissed);
    }

    @Test
    void a_late_frame_wins_no_seat_while_that_of_the_next_disk_is_proposed() {
        receive("p0", 0, new LogMessage.Genesis(new MembershipConfig(GENESIS.seats(), "p2", 0)));

        hearDiskOfP1(DISK + 2, 0);
        hearDiskOfP1(DISK + 1, 0);

        assertThat(seatings()).containsExactly(new BatchItem.MemberJoined("p1", DISK + 2));
    }

    @Test
    void a_disk_takes_the_seat_of_another_only_after_it_has_applied_that_seating() {
        receive("p0", 0, new LogMessage.Genesis(new MembershipConfig(GENESIS.seats(), "p2", 0)));
        for (int slot = 1; slot <= LogLimits.WINDOW; slot++) {
            List<BatchItem> parts = slot == 1 ? List.of(new BatchItem.MemberJoined("p1", DISK + 1)) : List.of();
            receive("p0", slot, new LogMessage.Decided(slot, new LogBatch(1, slot, "p0", parts)));
        }

        hearDiskOfP1(DISK, 0);
        assertThat(seatings()).isEmpty();

        hearDiskOfP1(DISK, LogLimits.WINDOW);
        assertThat(seatings()).containsExactly(new BatchItem.MemberJoined("p1", DISK));
    }

    @Test
    void behind_slots_in_flight_small_batches_wait_for_a_moment_and_large_ones_do_not() {
        receive("p0", 0, new LogMessage.Genesis(new MembershipConfig(GENESIS.seats(), "p2", 0)));
        receive("p1", 0, new LogMessage.Status(true, false));
        for (int session = 1; session <= 5; session++) {
            relay(session, 1);
        }
        assertThat(proposals()).containsExactly(1, 1);

        now = host.deadline();
        host.step();
        sync();
        assertThat(now).isLessThan(SETTINGS.retry() / 8);
        assertThat(proposals()).containsExactly(1, 1, 3);

        relay(6, 1 << 16);
        assertThat(proposals()).containsExactly(1, 1, 3, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_level_is_raised_only_if_even_a_learner_was_heard(boolean isHeard) {
        ReplicaHost leader = host(new MemoryStore(DISK));
        Replica log = leader.open("a", new Stateless());
        LogMessage genesis = new LogMessage.Genesis(new MembershipConfig(
                List.of(new ConfiguredMember("p1", "p1", DISK, ConfiguredMember.Role.LEARNER), voter("p2")), "p2", 0));
        leader.receive(
                "p0",
                new LogFrame(DISK, 1, true, List.of(new LogPacket("a", 1, 0, 0, 0, 0, List.of(genesis))), 0, null));
        if (isHeard) {
            leader.receive("p1", new LogFrame(DISK, 1, true, List.of(), 0, null));
        }

        log.relay(RequestChunk.of(1, 0, 1, 0, RequestChunk.Kind.COMMAND, new byte[1][1]), answers -> {});
        for (int step = 0; step < 5; step++) {
            leader.step();
        }

        assertThat(log.applied()).isOne();
        assertThat(log.level()).isEqualTo(isHeard ? 2 : 1);
    }

    @Test
    void the_frozen_batch_raises_the_level_and_a_snapshot_keeps_it() throws IOException {
        byte[] frozen = HexFormat.of().parseHex("00000000000000010000000000000002000000027030000000010300000002");
        ReplicatedState state = new ReplicatedState(PROTOCOL, new Stateless());
        ReplicatedState restored = new ReplicatedState(PROTOCOL, new Stateless());
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        state.found(1, GENESIS);

        state.apply(BatchFormat.readBatch(ByteBuffer.wrap(frozen)), (chunk, answers) -> {});
        state.capture().writeTo(snapshot);
        restored.restore(new ByteArrayInputStream(snapshot.toByteArray()));

        assertThat(HexFormat.of().formatHex(snapshot.toByteArray()))
                .startsWith("%08x%016x%016x%016x%016x%016x%08x".formatted(2, 1, 1, 0, 1, 0, 2));
        assertThat(restored.level).isEqualTo(2);
    }

    @Test
    void large_batches_of_many_logs_take_turns_even_if_none_is_decided() {
        byte[][] commands = {new byte[LogLimits.COMMAND]};
        ReplicaHost leader = host(new MemoryStore(DISK));
        List<LogPacket> geneses = new ArrayList<>();
        for (int log = 0; log < 20; log++) {
            leader.open("log" + log, new Stateless());
            LogMessage genesis = new LogMessage.Genesis(new MembershipConfig(GENESIS.seats(), "p2", 0));
            geneses.add(new LogPacket("log" + log, 1, 0, 0, 0, 0, List.of(genesis)));
        }
        leader.receive("p0", new LogFrame(DISK, 1, true, geneses, 0, null));
        leader.step();
        answerEchoes(leader);
        leader.replicas()
                .forEach(log ->
                        log.relay(RequestChunk.of(1, 0, 1, 0, RequestChunk.Kind.COMMAND, commands), answers -> {}));

        List<Integer> proposed = new ArrayList<>();
        for (; now < 3 * SETTINGS.retry(); now += SETTINGS.retry()) {
            do {
                leader.step();
            } while (leader.deadline() <= now);
            proposed.add(proposals().size());
        }

        assertThat(proposed).containsExactly(16, 18, 20);
    }

    @Test
    void the_operator_is_told_of_a_new_disk_and_of_a_majority_that_goes_and_returns() {
        endStart();
        host.step();
        ConfiguredMember lost = new ConfiguredMember("p2", "p2:1", DISK + 1, ConfiguredMember.Role.VOTER);
        ConfiguredMember joining = new ConfiguredMember("p3", "p3:1", 0, ConfiguredMember.Role.JOINING);
        receive(
                "p0",
                0,
                new LogMessage.Genesis(
                        new MembershipConfig(List.of(voter("p0"), voter("p1"), lost, joining), "p0", 0)));
        for (; now < OutageNotices.START + 2 * SETTINGS.timeout(); now += SETTINGS.retry()) {
            receive("p0", 0, new LogMessage.Status(true, false));
        }
        now += SETTINGS.retry();
        receive("p1", 0, new LogMessage.Status(true, false));

        assertThat(lines)
                .containsSubsequence(
                        "log a: at index 0, p0 leads the voters [p0, p1, p2], and [p3] will vote after catching up;"
                                + " p2 has a new folder, and votes again after catching up",
                        "p1 is unreachable",
                        "log a: reaches no majority of the voters",
                        "p1 is reachable",
                        "log a: reaches a majority of the voters again");
    }

    @ParameterizedTest
    @CsvSource({
        "1, another member has decided a value other than the one applied here",
        "2, both p0@1#1 and p1@1#1 are decided"
    })
    void a_second_value_for_a_slot_stops_that_log(long slot, String what) {
        Replica other = host.open("b", new Stateless());
        receive("p0", 0, new LogMessage.Genesis(GENESIS));
        receive("p0", 0, new LogMessage.Decided(slot, new LogBatch(1, 1, "p0", List.of())));
        receive("p1", 0, new LogMessage.Decided(slot, new LogBatch(1, 1, "p0", List.of())));
        mayStop = true;

        receive("p1", 0, new LogMessage.Decided(slot, new LogBatch(1, 1, "p1", List.of())));

        assertThat(replica.stopped())
                .isEqualTo("the log a has stopped: an invariant is broken in slot " + slot + ": " + what
                        + "; keep the folders of all members; verify the algorithm if it is your own, and"
                        + " otherwise report this");
        assertThat(other.stopped()).isNull();
    }

    @Test
    void a_member_says_nothing_of_peers_that_start_a_little_later() {
        for (; now < 3 * SETTINGS.timeout(); now += SETTINGS.retry()) {
            host.step();
        }
        receive("p0", 0, new LogMessage.Genesis(GENESIS));
        endStart();
        receive("p1", 0, new LogMessage.Status(true, false));

        assertThat(lines).containsExactly("log a: at index 0, p0 leads the voters [p0, p1, p2]");
    }

    @Test
    void a_member_without_state_says_what_it_waits_for_once_its_start_is_over() {
        endStart();
        host.step();

        assertThat(lines)
                .containsExactly("log a: has no state here; it is fetched if another member has it, and otherwise"
                        + " bootstrapped once all of [p0, p1, p2] are up");
    }

    @Test
    void a_host_keeps_only_the_name_of_a_log_that_it_has_closed() {
        host.close(replica);

        assertThat(replica.stopped()).isEqualTo("the log a is closed");
        assertThat(host.replicas()).isEmpty();
        assertThatIllegalStateException().isThrownBy(() -> host.open("a", new Stateless()));
    }

    @Test
    void a_member_whose_snapshot_is_damaged_takes_no_older_one_and_keeps_its_votes() throws IOException {
        SimulatedVolume volume = new SimulatedVolume(2);
        Supplier<DiskStore> open =
                () -> DiskStore.open(volume, "p2", IDENTITY, () -> DISK, Runnable::run, () -> {}, 16 << 10);
        try (DiskStore store = open.get()) {
            store.draft("a", 2).commit();
            store.append("a", new WalEntry.Voted(5, 2, new byte[0], List.of()));
        }
        volume.damage(volume.list().get(volume.list().size() - 1));
        isRepairing = true;
        ReplicaHost damaged = host(open.get());
        damaged.open("a", new Stateless());
        now += SETTINGS.timeout();

        for (LogMessage message : List.of(
                new LogMessage.Genesis(GENESIS),
                snapshot(1),
                new LogMessage.Probe(1, false),
                snapshot(3),
                new LogMessage.Probe(2, false))) {
            damaged.receive(
                    "p0",
                    new LogFrame(DISK, 1, true, List.of(new LogPacket("a", 1, 3, 0, 3, 0, List.of(message))), 0, null));
            while (!syncs.isEmpty()) {
                syncs.removeFirst().run();
            }
            damaged.step();
        }

        assertThat(sent(LogMessage.NotFounded.class)).isEmpty();
        assertThat(sent(LogMessage.Probed.class)).containsExactly(new LogMessage.Probed(2, 5, 0));
    }

    @Test
    void a_snapshot_that_cannot_be_opened_for_a_lack_of_descriptors_is_not_damaged() throws IOException {
        AtomicBoolean lacksDescriptors = new AtomicBoolean();
        StorageVolume volume = withoutDescriptors(new SimulatedVolume(2), lacksDescriptors);
        DiskStore store = DiskStore.open(volume, "p2", IDENTITY, () -> DISK, Runnable::run, () -> {}, 16 << 10);
        isRepairing = true;
        ReplicaHost member = host(store);
        Replica log = member.open("a", new Stateless());
        now += SETTINGS.timeout();
        for (LogMessage message : List.of(new LogMessage.Status(true, false), snapshot(3))) {
            LogPacket packet = new LogPacket("a", 1, 3, 0, 3, 0, List.of(message));
            member.receive("p0", new LogFrame(DISK, 1, true, List.of(packet), 0, null));
            member.step();
            while (!syncs.isEmpty()) {
                syncs.removeFirst().run();
            }
        }

        lacksDescriptors.set(true);
        assertThat(log.snapshot(3)).isNull();
        assertThatThrownBy(() -> store.checkSnapshot("a")).hasMessageContaining("Too many open files");
        assertThatThrownBy(() -> new StoreInspection(volume)).isInstanceOf(FileSystemException.class);
        lacksDescriptors.set(false);

        assertThat(store.damagedSnapshot("a")).isEqualTo(-1);
        assertThat(log.snapshot(3)).extracting(LogStore.Snapshot::slot).isEqualTo(3L);
    }

    private static StorageVolume withoutDescriptors(StorageVolume volume, AtomicBoolean isOn) {
        InvocationHandler handler = (self, method, values) -> {
            if (isOn.get()
                    && method.getName().equals("open")
                    && values[0].toString().startsWith("snapshot")) {
                throw new FileSystemException(values[0].toString(), null, "Too many open files");
            }
            try {
                return method.invoke(volume, values);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        Class<?>[] types = {StorageVolume.class};
        return (StorageVolume) Proxy.newProxyInstance(StorageVolume.class.getClassLoader(), types, handler);
    }

    @Test
    void a_blank_member_joins_a_recovered_group_although_an_old_member_speaks_first_and_is_further() {
        LogMessage status = new LogMessage.Status(true, false);
        receive("p0", 100, status);
        host.receive(
                "p1",
                new LogFrame(
                        DISK,
                        1,
                        true,
                        List.of(new LogPacket("a", LogLineage.after(1, 5), 9, 9, 9, 0, List.of(status))),
                        0,
                        null));
        host.step();

        assertThat(sent)
                .contains(new Sent("p1", new LogMessage.Fetch()))
                .doesNotContain(new Sent("p0", new LogMessage.Fetch()));
    }

    private static LogMessage snapshot(long slot) throws IOException {
        ReplicatedState state = new ReplicatedState(PROTOCOL, new Stateless());
        state.found(1, GENESIS);
        state.slot = slot;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CRC32C crc = new CRC32C();
        state.capture().writeTo(new CheckedOutputStream(bytes, crc));
        return new LogMessage.Piece(slot, bytes.size(), (int) crc.getValue(), 0, bytes.toByteArray());
    }

    private ReplicaHost host(LogStore store) {
        TreeMap<String, String> founders = new TreeMap<>(Map.of("p0", "p0:1", "p1", "p1:1", "p2", "p2:1"));
        return new ReplicaHost("p2", founders, SETTINGS, PROTOCOL, store, new Script(), null);
    }

    private static ConfiguredMember voter(String name) {
        return new ConfiguredMember(name, name + ":1", DISK, ConfiguredMember.Role.VOTER);
    }

    private <M> List<M> sent(Class<M> kind) {
        return sent.stream()
                .map(Sent::message)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private void relay(long session, int bytes) {
        replica.relay(
                RequestChunk.of(session, 0, 1, 0, RequestChunk.Kind.COMMAND, new byte[][] {new byte[bytes]}),
                answers -> {});
        host.step();
        sync();
    }

    /** The number of chunks in each batch that was proposed. */
    private List<Integer> proposals() {
        return sent(LogMessage.RoundMessage.class).stream()
                .distinct()
                .map(said -> (int) ((LogBatch) said.payload())
                        .parts().stream().filter(RequestChunk.class::isInstance).count())
                .toList();
    }

    private List<BatchItem> seatings() {
        return sent(LogMessage.RoundMessage.class).stream()
                .distinct()
                .flatMap(said -> ((LogBatch) said.payload()).parts().stream())
                .filter(BatchItem.MemberJoined.class::isInstance)
                .toList();
    }

    private void hearDiskOfP1(long disk, long commit) {
        LogPacket packet = new LogPacket("a", 1, commit, 0, commit, 0, List.of(new LogMessage.Status(true, false)));
        host.receive("p1", new LogFrame(disk, disk, true, List.of(packet), 0, null));
        host.step();
        sync();
    }

    /** By then the files are due for a check in the background. */
    private void endStart() {
        isRepairing = true;
        now += OutageNotices.START;
    }

    private void sync() {
        while (!syncs.isEmpty()) {
            syncs.removeFirst().run();
            host.step();
        }
    }

    private void receive(String from, long commit, LogMessage message) {
        LogPacket packet = new LogPacket("a", 1, commit, commit, commit, 0, List.of(message));
        host.receive(from, new LogFrame(DISK, 1, true, List.of(packet), 0, null));
        host.step();
        answerEchoes(host);
    }

    private void answerEchoes(ReplicaHost of) {
        while (!echoes.isEmpty()) {
            Echo echo = echoes.removeFirst();
            PeerLink contact = of.contact(echo.to());
            LogPacket absent = new LogPacket(echo.log(), 0, -1, 0, 0, 0, List.of(new LogMessage.Absent()));
            of.receive(echo.to(), new LogFrame(contact.disk, contact.boot, true, List.of(absent), 0, null));
            of.step();
        }
    }

    private final class Script implements HostPorts {
        private final SplittableRandom random = new SplittableRandom(1);

        @Override
        public long now() {
            return now;
        }

        @Override
        public long millis() {
            return 1;
        }

        @Override
        public long random() {
            return random.nextLong();
        }

        @Override
        public void send(String to, LogFrame frame) {
            frame.packets().stream()
                    .filter(InFlightMessages::isEcho)
                    .forEach(packet -> echoes.add(new Echo(to, packet.log())));
            frame.packets().forEach(packet -> packet.messages().forEach(it -> sent.add(new Sent(to, it))));
        }

        @Override
        public void locate(String name, String address) {}

        @Override
        public void background(Runnable work, Runnable then) {
            assertThat(isRepairing).as("a snapshot is due").isTrue();
            syncs.add(work);
            syncs.add(then);
        }

        @Override
        public void inform(String line) {
            lines.add(line);
        }

        @Override
        public void notice(String line) {
            assertThat(isRepairing || mayStop).as(line).isTrue();
        }
    }

    static final class Stateless implements StateMachinePort {
        @Override
        public void advance(long millis) {}

        @Override
        public byte[] apply(byte[] command) {
            return command;
        }

        @Override
        public long digest() {
            return 0;
        }

        @Override
        public Capture snapshot() {
            return out -> {};
        }

        @Override
        public void restore(InputStream in) {}
    }
}
