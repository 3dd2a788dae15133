package dev.earshot.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Lines of {@code runs.csv}. */
public final class RunRows {
    private RunRows() {}

    /** The header and the rows, up to {@code length_ns}. */
    public static List<String> withoutMeasures(Path runs) throws IOException {
        List<String> lines = Files.readAllLines(runs);
        String header = lines.get(0);
        int columns = header.substring(header.indexOf(",measures") + 1).split(",").length;
        return lines.stream()
                .map(line -> line.replaceFirst("(,[^,]*){" + columns + "}$", ""))
                .toList();
    }
}
