package dev.earshot.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** An experiment whose keys are all given with {@code --set}. */
record Study(Path folder, List<String> keys) {
    /** Of these keys, each as {@code key=value}. */
    static Study in(Path folder, String... keys) {
        return new Study(folder, List.of("experiment=e")).with(keys);
    }

    /** With further keys, which override earlier ones. */
    Study with(String... more) {
        return new Study(folder, Stream.concat(keys.stream(), Stream.of(more)).toList());
    }

    /** Runs {@code experiment} with these words and the keys. */
    Ran run(String... words) {
        return Ran.in(
                folder,
                Stream.of(
                                Stream.of("experiment"),
                                Stream.of(words),
                                keys.stream().flatMap(key -> Stream.of("--set", key)))
                        .flatMap(part -> part)
                        .toArray(String[]::new));
    }

    /** Runs it into the folder {@code e}, and returns the figures of its settings. */
    JsonNode cells() throws IOException {
        Ran ran = run("--out", "e", "--format", "json");
        JsonNode cells = new ObjectMapper().readTree(ran.out()).at("/experiment/cells");
        if (cells.isEmpty()) {
            throw new AssertionError(keys + " prints\n" + ran.both());
        }
        return cells;
    }

    /** The mean latency of a setting in milliseconds. */
    static double mean(JsonNode cell) {
        return cell.requiredAt("/instance_latency_ns/mean_at_least").asDouble() / 1e6;
    }
}
