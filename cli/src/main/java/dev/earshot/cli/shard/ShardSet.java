package dev.earshot.cli.shard;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** All shards of one study, each whole. */
public final class ShardSet {
    /** More ranges of missing shards are not named. */
    private static final int MOST_RANGES = 1_000;

    private final ShardFile.Header first;
    private final String firstName;
    private final NavigableMap<Integer, ShardFile> files = new TreeMap<>();

    private ShardSet(ShardFile file) {
        this.first = header(file);
        this.firstName = file.name();
    }

    /**
     * Reads the files, and those in the folders.
     *
     * @throws InputException unless they are all shards of one study
     */
    static ShardSet read(Console console, List<Path> places) {
        SortedSet<Path> paths = new TreeSet<>();
        places.forEach(place -> paths.addAll(found(console, place)));
        if (paths.isEmpty()) {
            throw new InputException("there is no file *" + ShardFile.WHOLE + " in '" + places.get(0) + "'"
                    + (places.size() > 1 ? " or the other folders" : "")
                    + "; name the --out of the shards, once they have finished");
        }
        ShardSet shards = new ShardSet(read(console, paths.first()));
        paths.forEach(path -> shards.add(read(console, path)));
        shards.requireAll();
        return shards;
    }

    private static ShardFile read(Console console, Path path) {
        return ShardFile.read(console.resolve(path), path.toString(), record -> {});
    }

    private static List<Path> found(Console console, Path place) {
        if (!Files.exists(console.resolve(place))) {
            throw new InputException("there is no file or folder '" + place + "'; name shard files, or their folder");
        } else if (!Files.isDirectory(console.resolve(place))) {
            return List.of(place);
        }
        List<Path> found = new ArrayList<>();
        for (Path folder : List.of(place, place.resolve(ShardFile.FOLDER))) {
            if (Files.isDirectory(console.resolve(folder))) {
                // not the hidden twins that copies from macOS have
                String glob = "[!.]*" + ShardFile.WHOLE;
                try (DirectoryStream<Path> files = Files.newDirectoryStream(console.resolve(folder), glob)) {
                    files.forEach(file -> found.add(folder.resolve(file.getFileName())));
                } catch (IOException e) {
                    throw new InputException(
                            "'" + folder + "' cannot be read: " + Recordings.why(e) + "; name another folder", e);
                }
            }
        }
        return found;
    }

    private static ShardFile.Header header(ShardFile file) {
        if (file.fault().isPresent()) {
            throw ShardFile.damaged(file.name(), file.fault().get());
        }
        return file.header().orElseThrow();
    }

    private void add(ShardFile file) {
        ShardFile.Header header = header(file);
        first.study().difference(header.study()).ifPresent(fact -> {
            throw new InputException("'" + firstName + "' and '" + file.name() + "' are of different studies: one has "
                    + first.study().show(fact) + ", the other " + header.study().show(fact)
                    + "; name the shards of one study, or run the odd one again");
        });
        if (header.shard().count() != count()) {
            throw new InputException("'" + firstName + "' is one of " + count() + " shards, and '" + file.name()
                    + "' one of " + header.shard().count() + "; name only shards with the same K");
        }
        // without its header, of which there would be one copy for each shard
        ShardFile kept =
                new ShardFile(file.path(), file.name(), Optional.empty(), file.records(), file.digest(), file.fault());
        ShardFile twin = files.putIfAbsent(header.shard().index(), kept);
        if (twin != null && !twin.digest().equals(file.digest())) {
            throw new InputException("'" + twin.name() + "' and '" + file.name() + "' are both shard " + header.shard()
                    + ", with different results; name only one, and unless the runs were in real time, check"
                    + " that the algorithm is deterministic");
        }
    }

    private void requireAll() {
        List<String> ranges = new ArrayList<>();
        int from = 0;
        while (from < count()) {
            Integer there = files.ceilingKey(from);
            int end = there == null ? count() : there;
            if (end > from) {
                ranges.add(end - from == 1 ? "" + from : from + "-" + (end - 1));
            }
            from = end + 1;
        }
        int missing = count() - files.size();
        if (missing > 0) {
            throw new InputException(missing + " of " + count() + " shards " + (missing == 1 ? "is" : "are")
                    + " missing: " + String.join(",", ranges.subList(0, Math.min(MOST_RANGES, ranges.size())))
                    + (ranges.size() > MOST_RANGES ? " and more" : "") + "; run each to its end with --shard I/"
                    + count() + ", or name the folder that has it");
        }
    }

    /** What they are shards of. */
    public StudyIdentity study() {
        return first.study();
    }

    /** How many there are. */
    public int count() {
        return first.shard().count();
    }

    /** What messages call the file of a shard. */
    String name(int shard) {
        return file(shard).name();
    }

    private ShardFile file(int shard) {
        return Objects.requireNonNull(files.get(shard));
    }

    /** Whether this version of Earshot made them, with the code of this hash. */
    public boolean areOf(String code) {
        return study().earshot().equals(StudyIdentity.version())
                && study().code().equals(code);
    }

    /**
     * Compares shards of this Earshot with the study that their options give here.
     *
     * @return how the classes or files differ; empty if they do not
     * @throws InputException if the options differ
     */
    public Optional<String> otherContent(StudyIdentity here) {
        Optional<String> content = Optional.empty();
        for (String fact : study().differences(here)) {
            String both =
                    "'" + firstName + "' was made with " + study().show(fact) + ", and here is " + here.show(fact);
            if (!fact.startsWith(StudyIdentity.CONTENT)) {
                throw new InputException(both + "; merge with the release, classes and files that made the shards");
            }
            content = content.or(() -> Optional.of(both));
        }
        return content;
    }

    /**
     * Says that the answer has only what they store.
     *
     * @param obstacle a reason besides their release why none of their runs is repeated
     */
    public void noteUnrepeated(Console console, Optional<String> obstacle) {
        console.err()
                .println("note: the figures are those of the Earshot " + study().earshot() + " that made the shards"
                        + obstacle.map("; none of their runs is repeated: "::concat)
                                .orElse(""));
    }

    /** Hands over the records of a shard, in their order. */
    public void records(int shard, Consumer<ShardRecord> records) {
        ShardFile file = file(shard);
        ShardFile again = ShardFile.read(file.path(), file.name(), records);
        if (!header(again).study().equals(study()) || !again.digest().equals(file.digest())) {
            throw new InputException("'" + file.name() + "' changed while it was merged; merge again");
        }
    }
}
