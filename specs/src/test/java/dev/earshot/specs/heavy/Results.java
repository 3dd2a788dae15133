package dev.earshot.specs.heavy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The append-only file of finished parts. The last line of a part counts. */
final class Results {
    record Entry(Result result, long seconds, String revision) {}

    private final Path file;
    private final Map<String, Entry> latest = new HashMap<>();

    Results(Path file) throws IOException {
        this.file = file;
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            // a torn line counts for nothing, so its part runs again
            if (line.matches("(PASSED|FAILED|SKIPPED)\t\\d+\t\\S+\t\\S+")) {
                String[] cells = line.split("\t", -1);
                latest.put(cells[3], new Entry(Result.valueOf(cells[0]), Long.parseLong(cells[1]), cells[2]));
            }
        }
    }

    synchronized Optional<Entry> of(HeavyPart part) {
        return Optional.ofNullable(latest.get(part.name()));
    }

    synchronized void add(HeavyPart part, Entry entry) throws IOException {
        String line = entry.result() + "\t" + entry.seconds() + "\t" + entry.revision() + "\t" + part.name() + "\n";
        Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        latest.put(part.name(), entry);
    }
}
