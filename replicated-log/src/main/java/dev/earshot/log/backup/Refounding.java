package dev.earshot.log.backup;

import dev.earshot.log.data.Batch;
import dev.earshot.log.data.Config;
import dev.earshot.log.data.Seat;
import dev.earshot.log.ports.Application;
import dev.earshot.log.replica.State;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.log.store.Entry;
import dev.earshot.log.store.Rewrite;
import dev.earshot.log.store.Store;
import dev.earshot.log.store.Survey;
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
public final class Refounding {
    private final SlotProtocol protocol;
    private final Config config;
    private final LongSupplier random;
    private final SortedMap<String, Long> slots = new TreeMap<>();
    private final List<String> lines = new ArrayList<>();

    /** For the group with these addresses, whose first voter is the member with this new disk. */
    public Refounding(
            SlotProtocol protocol, SortedMap<String, String> addresses, String member, long disk, LongSupplier random) {
        for (int n = 1; n <= addresses.size(); n++) {
            protocol.refuses(n).ifPresent(constraint -> {
                throw new RefusedException("a new group grows from one voter, which "
                        + protocol.protocol().name() + " does not allow: " + constraint
                        + "; restore a backup with the default protocol");
            });
        }
        List<Seat> seats = new ArrayList<>();
        addresses.forEach((name, address) -> seats.add(
                name.equals(member)
                        ? new Seat(name, address, disk, Seat.Role.VOTER)
                        : new Seat(name, address, 0, Seat.Role.JOINING)));
        this.protocol = protocol;
        this.config = new Config(seats, member, 0);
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
    public List<Rewrite.Image> from(List<Path> backups) throws IOException {
        List<Rewrite.Image> images = new ArrayList<>();
        for (Path path : backups) {
            BackupFile file = BackupFile.read(path);
            if (slots.put(file.log(), file.slot()) != null) {
                throw new RefusedException("two backups are of the log " + file.log() + "; name one for each log");
            }
            images.add(new Rewrite.Image(file.log(), file.slot(), out -> convert(file, out)));
        }
        return images;
    }

    private void convert(BackupFile file, OutputStream out) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file.path()))) {
            if (!Arrays.equals(in.readNBytes(file.header().length), file.header())) {
                throw new IOException(file.path() + " was replaced while it was read");
            }
            State.Offline state = new State.Offline(protocol, new Opaque());
            state.restore(in);
            state.refound(config, random.getAsLong()).writeTo(out);
            lines.add(
                    "log " + file.log() + ": restored up to index " + state.index() + "; all later writes are missing");
        }
    }

    /** All logs of an old store, replayed by these state machines. */
    public List<Rewrite.Image> from(Survey old, Map<String, Application> machines) throws IOException {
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
        List<Rewrite.Image> images = new ArrayList<>();
        for (String log : found.keySet()) {
            State.Offline state = new State.Offline(protocol, Objects.requireNonNull(machines.get(log)));
            try (Store.Snapshot snapshot = old.snapshot(log)) {
                if (snapshot != null) {
                    state.restore(snapshot.content());
                }
            }
            replay(log, old.entries(log), state);
            slots.put(log, state.slot());
            images.add(new Rewrite.Image(log, state.slot(), state.refound(config, random.getAsLong())::writeTo));
        }
        return images;
    }

    /** A write is acknowledged before its voters store the decision, so a value that was only voted for is kept too. */
    private void replay(String log, List<Entry> entries, State.Offline state) {
        Map<Long, Batch> chosen = new HashMap<>();
        Map<Long, Batch> values = new HashMap<>();
        for (Entry entry : entries) {
            if (entry instanceof Entry.Founded founded && state.slot() < 0) {
                state.found(founded);
            } else if (entry instanceof Entry.Chosen decided) {
                chosen.put(decided.slot(), decided.value());
            } else if (entry instanceof Entry.Voted voted && !voted.values().isEmpty()) {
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

    private static void apply(Map<Long, Batch> values, State.Offline state) {
        for (Batch next = values.get(state.slot() + 1); next != null; next = values.get(state.slot() + 1)) {
            state.apply(next);
        }
    }

    /** Passes the bytes of an unknown state machine from one snapshot to the next. */
    private static final class Opaque implements Application {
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
