package dev.earshot.specs.heavy;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file with the latest pass of each part. A line has the part, its key and its seconds.
 *
 * <p>Any line with a part's present key is a pass, so the files of several machines can be concatenated. A line of another
 * form, such as a torn one, counts for nothing.
 */
final class Passes {
    /** What a method should take at most. */
    private static final long UNMEASURED_SECONDS = 120;

    private record Pass(String part, String key, long seconds) {
        String line() {
            return part + "\t" + key + "\t" + seconds;
        }
    }

    private final Path file;
    private final Set<String> existing;
    private final List<Pass> passes = new ArrayList<>();

    /** @param all the parts that exist; the lines of others are dropped */
    Passes(Path file, List<HeavyPart> all) throws IOException {
        this.file = file;
        this.existing = all.stream().map(HeavyPart::name).collect(toSet());
        read();
    }

    synchronized boolean holdsFor(HeavyPart part) {
        return of(part).anyMatch(pass -> pass.key().equals(part.key()));
    }

    /** How long the part took when it last passed, with any inputs. */
    synchronized long seconds(HeavyPart part) {
        return of(part).mapToLong(Pass::seconds).max().orElse(UNMEASURED_SECONDS);
    }

    synchronized void add(HeavyPart part, long seconds) throws IOException {
        read();
        passes.removeIf(pass -> pass.part().equals(part.name()));
        passes.add(new Pass(part.name(), part.key(), Math.max(1, seconds)));
        write();
    }

    /** A failure outweighs an earlier pass with the same inputs. The duration stays. */
    synchronized void revoke(HeavyPart part) throws IOException {
        if (holdsFor(part)) {
            add(new HeavyPart(part.test(), part.id(), part.inputs(), "-"), seconds(part));
        }
    }

    private Stream<Pass> of(HeavyPart part) {
        String name = part.name();
        return passes.stream().filter(pass -> pass.part().equals(name));
    }

    private void read() throws IOException {
        passes.clear();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] cells = line.split("\t", -1);
            if (cells.length == 3 && existing.contains(cells[0]) && cells[2].matches("\\d{1,9}")) {
                passes.add(new Pass(cells[0], cells[1], Long.parseLong(cells[2])));
            }
        }
    }

    private void write() throws IOException {
        List<String> lines = passes.stream().map(Pass::line).sorted().distinct().toList();
        Files.move(Files.write(Path.of(file + ".new"), lines), file, StandardCopyOption.ATOMIC_MOVE);
    }
}
