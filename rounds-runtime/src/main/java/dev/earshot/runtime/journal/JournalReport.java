package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.storage.ReadFailure;
import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.specs.api.Internal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the file of a journal holds, up to its first damage. It is read without a lock, and nothing is written.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class JournalReport {
    /**
     * Whether the file can be used.
     *
     * @hidden
     */
    public enum Verdict {
        SOUND,
        /** It has a later format, or other code wrote it. */
        MISFIT,
        /** A peer has shown that it went back. Only a reader of the note can tell. */
        STALE,
        DAMAGED,
        /** The system does not hand it over. */
        UNREADABLE
    }

    /**
     * The state as of the last whole record.
     *
     * @param release of the Earshot that wrote it; empty in format 1
     * @param groups empty if format 1 was read without the classes. In format 2 without them, a state has no fields and
     *     a result is its bytes.
     * @hidden
     */
    public record Contents(
            int format,
            String release,
            int process,
            Identity identity,
            long position,
            Optional<SortedMap<Integer, Recovered>> groups,
            boolean isDecoded) {}

    /**
     * The last write, where it is not whole.
     *
     * @param isRebuilt whether its record could be recovered; otherwise it is dropped
     * @hidden
     */
    public record TornTail(int offset, boolean isRebuilt) {}

    /**
     * The results of a group.
     *
     * @param highest as many of them as were asked for
     * @hidden
     */
    public record Results(long count, SortedMap<Long, Object> highest) {}

    private final Function<Identity, Optional<JournalCodecs>> classes;
    private final int mostListed;
    private final Map<Integer, Results> results = new HashMap<>();
    private final StorageVolume folder;
    private final SortedMap<Integer, Recovered> groups = new TreeMap<>();
    private final List<ResultArchive> archives = new ArrayList<>();
    private JournalState state;
    private @Nullable JournalHeader header;
    private Optional<JournalCodecs> codecs = Optional.empty();
    private Optional<TornTail> tail = Optional.empty();
    private Verdict verdict = Verdict.SOUND;
    private String problem = "";
    private int damage = -1;
    private int fileBytes;
    private int usedBytes;

    private JournalReport(Path file, Function<Identity, Optional<JournalCodecs>> classes, int mostListed) {
        this.mostListed = mostListed;
        this.classes = classes;
        this.folder = StorageVolume.toRead(file.toAbsolutePath().resolveSibling(""));
        this.state = unbounded();
    }

    /**
     * Reads a file.
     *
     * @param classes the codecs for the identity in the file, if they are at hand
     * @param mostListed it holds on to so many results of each group
     */
    public static JournalReport of(Path file, Function<Identity, Optional<JournalCodecs>> classes, int mostListed) {
        JournalReport report = new JournalReport(file, classes, mostListed);
        try {
            JournalFileReader.checkBeginning(file);
            report.readWithArchive(file);
        } catch (UnreadableException e) {
            report.refuse(e);
        } catch (IOException e) {
            report.verdict = Verdict.UNREADABLE;
            report.problem = "cannot be read: " + FileDisk.reason(e);
        }
        return report;
    }

    private JournalState unbounded() {
        Function<byte[], Object> decoder =
                bytes -> codecs.map(it -> it.resultOf(bytes)).orElse(bytes);
        ResultArchive archive = new ResultArchive(folder, null, decoder);
        archives.add(archive);
        return new JournalState(1, ResultStore.ALL, archive);
    }

    private void readWithArchive(Path file) throws IOException {
        byte[] bytes = JournalFileReader.read(file);
        try {
            readGroups(bytes);
        } catch (RefusedException e) {
            header = null;
            byte[] later = JournalFileReader.read(file);
            if (!Arrays.equals(bytes, 0, Disk.SECTOR, later, 0, Disk.SECTOR)) {
                throw new IOException("its member has rewritten old results meanwhile; try again, or stop it first", e);
            }
            verdict = verdictOn(e);
            problem = "cannot be used, since " + e.getMessage();
        } finally {
            for (ResultArchive archive : archives) {
                archive.close();
            }
        }
    }

    private void readGroups(byte[] file) {
        try {
            read(file);
            state.groups().forEach((group, journal) -> results.put(group, highestResults(journal.past)));
        } catch (UnreadableException e) {
            refuse(e);
        }
        state.groups().forEach((group, journal) -> groups.put(group, journal.recovered()));
    }

    private static Verdict verdictOn(RefusedException e) {
        if (e.getCause() instanceof IOException cause) {
            return ReadFailure.of(cause) == ReadFailure.DAMAGE ? Verdict.DAMAGED : Verdict.UNREADABLE;
        }
        return Verdict.MISFIT;
    }

    /** Reads all, so that each is seen to fit the classes. */
    private Results highestResults(ResultStore store) {
        NavigableMap<Long, Object> highest = new TreeMap<>();
        long count = 0;
        for (ResultStore.Stored result : store.between(1, Long.MAX_VALUE)) {
            count++;
            highest.put(result.number(), result.value());
            if (highest.size() > mostListed) {
                highest.pollFirstEntry();
            }
        }
        return new Results(count, highest);
    }

    private void read(byte[] file) {
        fileBytes = file.length;
        try {
            replay(file);
        } catch (UnreadableException e) {
            if (e.offset >= 0 || codecs.isEmpty()) {
                throw e;
            }
            // the classes do not fit; all that needs none is still to be checked and shown
            refuse(e);
            codecs = Optional.empty();
            state = unbounded();
            replay(file);
        }
    }

    private void replay(byte[] file) {
        SectorScan scan = new SectorScan(file);
        try {
            scan.replay(this::record);
        } finally {
            usedBytes = scan.used();
        }
        if (scan.tail() != SectorScan.Tail.WHOLE) {
            tail = Optional.of(new TornTail(scan.tailOffset(), scan.tail() == SectorScan.Tail.REBUILT));
        }
    }

    private void record(byte[] record, int offset) {
        ByteReader in = ByteReader.ofOwn(record);
        boolean isFirst = header == null;
        JournalHeader stored = offset == 0 || header == null ? JournalHeader.read(in, null) : header;
        header = stored;
        if (isFirst) {
            codecs = classes.apply(stored.identity());
        }
        state.read(stored, offset, in, decoder(stored.format()).orElse(null));
    }

    private Optional<JournalCodecs.Decoder> decoder(int format) {
        return codecs.map(it -> it.decoder(format))
                .or(() -> format == 1 ? Optional.empty() : Optional.of(JournalCodecs.SKIPPING));
    }

    private void refuse(UnreadableException e) {
        verdict = e.offset >= 0 ? Verdict.DAMAGED : Verdict.MISFIT;
        problem = String.valueOf(e.getMessage());
        damage = e.offset;
    }

    /** Whether the file can be used. */
    public Verdict verdict() {
        return verdict;
    }

    /** Why it is not sound, continuing "the journal "; otherwise empty. */
    public String problem() {
        return problem;
    }

    /** The offset of the first damage. */
    public OptionalInt damage() {
        return damage < 0 ? OptionalInt.empty() : OptionalInt.of(damage);
    }

    /** Empty if not even the checkpoint can be read. */
    public Optional<Contents> contents() {
        return Optional.ofNullable(header)
                .map(stored -> new Contents(
                        stored.format(),
                        stored.release(),
                        stored.process(),
                        stored.identity(),
                        state.position,
                        decoder(stored.format()).map(it -> new TreeMap<>(groups)),
                        codecs.isPresent()));
    }

    /** The results of the group's ended instances, with the archived ones. In a damaged journal, only the others. */
    public Results results(int group) {
        return results.computeIfAbsent(group, any -> {
            Map<Long, Object> recent =
                    groups.containsKey(group) ? groups.get(group).results() : Map.of();
            return new Results(recent.size(), new TreeMap<>(recent));
        });
    }

    /** What the member keeps beside its instances. */
    public byte[] note() {
        return state.note.clone();
    }

    /** The instances in which the member takes no part; empty if the note implies them. */
    public byte[] bar() {
        return state.bar.clone();
    }

    /** Empty if the last write is whole. */
    public Optional<TornTail> tail() {
        return tail;
    }

    /** The size of the file. */
    public int fileBytes() {
        return fileBytes;
    }

    /** How many bytes its whole records take. */
    public int usedBytes() {
        return usedBytes;
    }
}
