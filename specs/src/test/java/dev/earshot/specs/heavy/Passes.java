package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The passes of heavy parts, and how long each part takes.
 *
 * <p>A pass is a file with its seconds, named after the part, in a folder that is named after the key. So clones with
 * different sources share the passes without disturbing each other, and those of several machines are joined by copying.
 * A file of another form, such as an empty one, counts for nothing.
 */
final class Passes {
    /** What a method should take at most. */
    private static final long UNMEASURED_SECONDS = 120;

    private final Path folder;
    private final Path timesFile;
    private final Map<String, Long> times = new HashMap<>();

    /** @param timesFile has a line for each part, with its seconds; only estimates depend on it */
    Passes(Path folder, Path timesFile) throws IOException {
        this.folder = folder;
        this.timesFile = timesFile;
        for (String line : Files.exists(timesFile) ? Files.readAllLines(timesFile) : List.<String>of()) {
            String[] cells = line.split("\t", -1);
            parsed(cells[cells.length - 1]).ifPresent(seconds -> times.put(cells[0], seconds));
        }
    }

    boolean holdsFor(HeavyPart part) {
        return passed(part).isPresent();
    }

    /** How long the part took with its present inputs, or else what the file of times says. */
    long seconds(HeavyPart part) {
        return measured(part).orElse(UNMEASURED_SECONDS);
    }

    void add(HeavyPart part, long seconds) throws IOException {
        Files.createDirectories(file(part).getParent());
        Files.writeString(file(part), Math.max(1, seconds) + "\n");
    }

    /** A failure outweighs an earlier pass with the same inputs. */
    void revoke(HeavyPart part) throws IOException {
        Files.deleteIfExists(file(part));
    }

    /** Rewrites the file of times, so that it has these parts and no others. */
    void writeTimes(List<HeavyPart> all) throws IOException {
        List<String> lines = new ArrayList<>();
        all.forEach(part -> measured(part).ifPresent(seconds -> lines.add(part.name() + "\t" + seconds)));
        Files.write(timesFile, lines.stream().sorted().toList());
    }

    private Optional<Long> measured(HeavyPart part) {
        return passed(part).or(() -> Optional.ofNullable(times.get(part.name())));
    }

    private Optional<Long> passed(HeavyPart part) {
        try {
            return parsed(Files.readString(file(part)).strip());
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private static Optional<Long> parsed(String seconds) {
        return Optional.of(seconds).filter(it -> it.matches("\\d{1,9}")).map(Long::parseLong);
    }

    private Path file(HeavyPart part) {
        return folder.resolve(part.key()).resolve(URLEncoder.encode(part.name(), UTF_8));
    }
}
