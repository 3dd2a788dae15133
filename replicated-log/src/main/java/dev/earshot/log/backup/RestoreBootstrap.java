package dev.earshot.log.backup;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.replica.ReplicatedState;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.StoreInspection;
import dev.earshot.log.store.StoreRebuilder;
import dev.earshot.log.store.WalEntry;
import dev.earshot.runtime.core.RefusedException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Makes the first snapshots of a new group from backups or an old store. One member votes, and the others join it with
 * empty folders. Each log gets a new lineage, so no vote of the old group counts.
 */
public final class RestoreBootstrap {
    private final SlotProtocol protocol;
    private final MembershipConfig config;
    private final LongSupplier random;
    private final SortedMap<String, Long> slots = new TreeMap<>();
    private final List<String> lines = new ArrayList<>();

    /** For the group with these addresses, whose first voter is the member with this new disk. */
    public RestoreBootstrap(
            SlotProtocol protocol, SortedMap<String, String> addresses, String member, long disk, LongSupplier random) {
        for (int n = 1; n <= addresses.size(); n++) {
            protocol.refuses(n).ifPresent(constraint -> {
                throw new RefusedException("a new group grows from one voter, which "
                        + protocol.protocol().name() + " does not allow: " + constraint
                        + "; restore a backup with the default algorithm");
            });
        }
        List<ConfiguredMember> seats = new ArrayList<>();
        addresses.forEach((name, address) -> seats.add(
                name.equals(member)
                        ? new ConfiguredMember(name, address, disk, ConfiguredMember.Role.VOTER)
                        : new ConfiguredMember(name, address, 0, ConfiguredMember.Role.JOINING)));
        this.protocol = protocol;
        this.config = new MembershipConfig(seats, member, 0);
        this.random = random;
    }

    /** The last slot of each log so far. */
    public SortedMap<String, Long> slots() {
        return slots;
    }

    /** What the logs hold, and what may be missing. */
    public List<String> lines() {
        return lines;
    }

    /** The logs of these backups, which are checked now and read again when the images are written. */
    public List<StoreRebuilder.Image> from(List<Path> backups) throws IOException {
        List<StoreRebuilder.Image> images = new ArrayList<>();
        for (Path path : backups) {
            BackupFile file = BackupFile.read(path);
            if (slots.put(file.log(), file.slot()) != null) {
                throw new RefusedException("two backups are of the log " + file.log() + "; name one for each log");
            }
            images.add(new StoreRebuilder.Image(file.log(), file.slot(), out -> convert(file, out)));
        }
        return images;
    }

    private void convert(BackupFile file, OutputStream out) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file.path()))) {
            if (!Arrays.equals(in.readNBytes(file.header().length), file.header())) {
                throw new IOException(file.path() + " was replaced while it was read");
            }
            ReplicatedState.Offline state = new ReplicatedState.Offline(protocol, new Opaque());
            state.restore(in);
            state.refound(config, random.getAsLong()).writeTo(out);
            lines.add(
                    "log " + file.log() + ": restored up to index " + state.index() + "; all later writes are missing");
        }
    }

    /** All logs of an old store, replayed by these state machines. */
    public List<StoreRebuilder.Image> from(StoreInspection old, Map<String, StateMachinePort> machines)
            throws IOException {
        SortedMap<String, Long> found = old.slots(machines.keySet());
        if (found.isEmpty() || found.containsValue(-1L)) {
            throw new RefusedException(
                    (old.problems().isEmpty() ? "the folder holds no whole log" : String.join("; ", old.problems()))
                            + "; keep the folder, and recover from another member or restore a backup");
        }
        if (!machines.keySet().containsAll(found.keySet())) {
            throw new RefusedException(
                    "the folder has the logs " + found.keySet() + ", and there are state machines only for "
                            + new TreeSet<>(machines.keySet()) + "; call LogAdmin.recover with one for each log");
        }
        old.problems().forEach(problem -> lines.add("warning: " + problem));
        List<StoreRebuilder.Image> images = new ArrayList<>();
        for (String log : found.keySet()) {
            ReplicatedState.Offline state =
                    new ReplicatedState.Offline(protocol, Objects.requireNonNull(machines.get(log)));
            try (LogStore.Snapshot snapshot = old.snapshot(log)) {
                if (snapshot != null) {
                    state.restore(snapshot.content());
                }
            }
            replay(log, old.entries(log), state);
            slots.put(log, state.slot());
            images.add(new StoreRebuilder.Image(log, state.slot(), state.refound(config, random.getAsLong())::writeTo));
        }
        return images;
    }

    /** A write is acknowledged before its voters store the decision, so a value that was only voted for is kept too. */
    private void replay(String log, List<WalEntry> entries, ReplicatedState.Offline state) {
        Map<Long, LogBatch> chosen = new HashMap<>();
        Map<Long, LogBatch> values = new HashMap<>();
        for (WalEntry entry : entries) {
            if (entry instanceof WalEntry.Founded founded && state.slot() < 0) {
                state.found(founded);
            } else if (entry instanceof WalEntry.Chosen decided) {
                chosen.put(decided.slot(), decided.value());
            } else if (entry instanceof WalEntry.Voted voted && !voted.values().isEmpty()) {
                // only the slot's leader proposes commands, and a takeover has the time 0
                values.put(voted.slot(), Collections.max(voted.values()));
            }
        }
        apply(chosen, state);
        long committed = state.index();
        values.putAll(chosen);
        apply(values, state);
        lines.add("log " + log + ": recovered up to index " + state.index() + " in slot " + state.slot()
                + "; later writes may be missing, although the old group has acknowledged them");
        if (state.index() > committed) {
            lines.add("log " + log + ": the writes after index " + committed
                    + " are kept on this member's vote alone, and may never have been acknowledged");
        }
        long stranded =
                values.keySet().stream().filter(slot -> slot > state.slot()).count();
        if (stranded > 0) {
            lines.add("log " + log + ": slot " + (state.slot() + 1) + " is missing, so the later ones are left out ("
                    + stranded + " in all)");
        }
    }

    private static void apply(Map<Long, LogBatch> values, ReplicatedState.Offline state) {
        for (LogBatch next = values.get(state.slot() + 1); next != null; next = values.get(state.slot() + 1)) {
            state.apply(next);
        }
    }

    /** Passes the bytes of an unknown state machine from one snapshot to the next. */
    private static final class Opaque implements StateMachinePort {
        private InputStream rest = InputStream.nullInputStream();

        @Override
        public void advance(long millis) {}

        @Override
        public byte[] apply(byte[] command) {
            throw new IllegalStateException("a backup has no commands");
        }

        @Override
        public long digest() {
            return 0;
        }

        @Override
        public Capture snapshot() {
            return rest::transferTo;
        }

        @Override
        public void restore(InputStream in) {
            rest = in;
        }
    }
}
