package dev.earshot.verifier.store;

import dev.earshot.specs.api.Internal;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The results of earlier verifications, task by task: proofs, translation validation, explorations and runs. A
 * verification takes from it what an edit has not touched, and reaches the same verdicts as without it, unless
 * further invariants would distract the search for a proof that it has.
 *
 * <p>The key of a result is a hash of everything that the task depends on, including the solver's version and
 * Earshot's own class files. A file that is damaged, or cannot be read or written, counts as missing. The folder may be
 * deleted at any time, and several processes may share it.
 *
 * <p>A folder holds at most 32,768 results and 256 MiB, and memory at most 16 million characters. The results that
 * were not used for the longest time make room.
 */
public final class ProofStore {
    /** The first two digits of a key name its subfolder, so a write has to look at one of 256 only. */
    private static final int SHARD_DIGITS = 2;

    static final int MAX_SHARD_FILES = 128;
    static final int MAX_SHARD_BYTES = 1 << 20;
    /** A larger result is not stored. */
    static final int MAX_RESULT_BYTES = 256 << 10;

    static final long MAX_MEMORY_CHARS = 16_000_000;

    /** A key, or the unfinished file of a process that was killed. */
    private static final Pattern OWN_FILE = Pattern.compile("[0-9a-f]{64}|\\.[0-9a-f]{64}\\.[0-9]+\\.-?[0-9]+");

    private final Optional<Path> folder;
    private final long capacity;
    private final Predicate<Object> ignored;
    /** Least recently used first. */
    private final Map<String, String> memory = new LinkedHashMap<>(16, 0.75f, true);

    private long chars;

    ProofStore(Optional<Path> folder, long capacity, Predicate<Object> ignored) {
        this.folder = folder;
        this.capacity = capacity;
        this.ignored = ignored;
    }

    /** Results are kept in the folder, which is made when it is needed, and in this object. */
    public static ProofStore in(Path folder) {
        return new ProofStore(Optional.of(folder), MAX_MEMORY_CHARS, input -> false);
    }

    /** Results are kept in this object only, for a program that verifies again after each edit. */
    public static ProofStore inMemory() {
        return new ProofStore(Optional.empty(), MAX_MEMORY_CHARS, input -> false);
    }

    /** Nothing is kept. */
    public static ProofStore none() {
        return new ProofStore(Optional.empty(), 0, input -> false);
    }

    /**
     * Whether it keeps nothing.
     *
     * @hidden
     */
    @Internal
    public boolean isNone() {
        return folder.isEmpty() && capacity == 0;
    }

    /**
     * The inputs that keys leave out: none, unless a test plants that fault.
     *
     * @hidden
     */
    @Internal
    public Predicate<Object> ignored() {
        return ignored;
    }

    Optional<Path> place(String key) {
        return folder.map(it -> it.resolve(key.substring(0, SHARD_DIGITS)).resolve(key));
    }

    /**
     * The text that is kept under the key.
     *
     * @hidden
     */
    @Internal
    public Optional<String> read(String key) {
        synchronized (memory) {
            String known = memory.get(key);
            if (known != null) {
                return Optional.of(known);
            }
        }
        return place(key)
                .flatMap(place -> KeptText.read(place).map(text -> {
                    remember(key, text);
                    markUsed(place.toFile());
                    return text;
                }));
    }

    private static void markUsed(File file) {
        long now = System.currentTimeMillis();
        if (now - file.lastModified() > TimeUnit.HOURS.toMillis(1)) {
            // in a folder that cannot be written nothing is evicted either
            file.setLastModified(now);
        }
    }

    /**
     * Keeps the text, unless it is too large.
     *
     * @hidden
     */
    @Internal
    public void write(String key, String text) {
        if (text.getBytes(StandardCharsets.UTF_8).length <= MAX_RESULT_BYTES) {
            remember(key, text);
            place(key).ifPresent(place -> {
                KeptText.keep(place, text);
                evict(place.toFile());
            });
        }
    }

    private void remember(String key, String text) {
        synchronized (memory) {
            String old = memory.put(key, text);
            chars += old == null ? key.length() + text.length() : text.length() - old.length();
            for (var each = memory.entrySet().iterator(); chars > capacity; each.remove()) {
                Map.Entry<String, String> eldest = each.next();
                chars -= eldest.getKey().length() + eldest.getValue().length();
            }
        }
    }

    /** Deletes the oldest results beside a new one, until their subfolder is within its bounds. */
    private static void evict(File added) {
        File[] files = added.getParentFile()
                .listFiles((parent, name) -> OWN_FILE.matcher(name).matches());
        List<File> all = new ArrayList<>(files == null ? List.of() : List.of(files));
        long bytes = all.stream().mapToLong(File::length).sum();
        if (all.size() <= MAX_SHARD_FILES && bytes <= MAX_SHARD_BYTES) {
            return;
        }
        // another process may change the times while they are sorted
        Map<File, Long> used = new LinkedHashMap<>();
        all.forEach(file -> used.put(file, file.equals(added) ? Long.MAX_VALUE : file.lastModified()));
        all.sort(Comparator.comparing(used::get));
        while (all.size() > MAX_SHARD_FILES || bytes > MAX_SHARD_BYTES && all.size() > 1) {
            File oldest = all.remove(0);
            bytes -= oldest.length();
            oldest.delete();
        }
    }
}
