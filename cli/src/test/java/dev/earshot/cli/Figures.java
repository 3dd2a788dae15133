package dev.earshot.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A table, in the comments of a study file or in a page, with what the study measured in virtual time. That is the same
 * on every machine. Of each place the first number is compared, with its interval if it has one; {@code -Dgolden.update=true}
 * writes the one that is measured.
 */
final class Figures {

    private static final Pattern FIGURE = Pattern.compile("never|[0-9]+(?:[.,][0-9]+)*(?: \\[[0-9]+, [0-9]+])?");

    private static final Pattern ROW = Pattern.compile("(# )?\\|.*");

    private final List<String> lines;
    private final int header;
    private final Path page;

    /** The table in the comments of the study's file. */
    Figures(String experiment) {
        this(file(experiment), "experiment: .*");
    }

    /** The first table of a page below the heading that names the study. */
    Figures(String page, String experiment) {
        this(Repository.root().resolve("docs").resolve(page), "###? .*`" + experiment + "\\.yaml`.*");
    }

    private Figures(Path page, String lineAbove) {
        this.page = page;
        try {
            lines = new ArrayList<>(Files.readAllLines(page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int line = 0;
        while (!lines.get(line).matches(lineAbove)) {
            line++;
        }
        while (!ROW.matcher(lines.get(line)).matches()) {
            line++;
        }
        header = line;
    }

    static Path file(String experiment) {
        return Repository.root().resolve("docs/examples/experiments/" + experiment + ".yaml");
    }

    /** The settings that were run of the experiment, with whatever is set otherwise on the command line. */
    static List<JsonNode> cells(Path folder, String experiment, String... options) {
        String file = file(experiment).toString();
        String[] command = Stream.concat(
                        Stream.of("experiment", file, "--format", "json", "--out", "out"), Stream.of(options))
                .toArray(String[]::new);
        Ran ran = Ran.in(folder, command);
        try {
            List<JsonNode> cells = new ArrayList<>();
            new ObjectMapper().readTree(ran.out()).at("/experiment/cells").forEach(cells::add);
            if (cells.isEmpty()) {
                throw new AssertionError(String.join(" ", command) + " prints\n" + ran.both());
            }
            return cells;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What is wrong in this place, whose row and column begin with these words; an empty text if nothing is. */
    String fault(String row, String column, String measured) {
        int place = place(List.of(fields(header)), column);
        int line = header + 2;
        while (!fields(line)[1].strip().startsWith(row)) {
            line++;
        }
        String[] fields = fields(line);
        Matcher figure = FIGURE.matcher(fields[place]);
        if (!figure.find()) {
            return page.getFileName() + ":" + (line + 1) + " has no figure below " + column;
        }
        if (figure.group().equals(measured)) {
            return "";
        }
        if (Boolean.getBoolean("golden.update")) {
            fields[place] = figure.replaceFirst(measured);
            lines.set(line, String.join("|", fields) + "|");
            write();
            return "";
        }
        return page.getFileName() + ":" + (line + 1) + " says " + figure.group() + " below " + column
                + ", and measured is " + measured;
    }

    private static int place(List<String> titles, String column) {
        for (int i = 0; i < titles.size(); i++) {
            if (titles.get(i).strip().startsWith(column)) {
                return i;
            }
        }
        throw new AssertionError("no column " + column + " in " + titles);
    }

    private String[] fields(int line) {
        String text = lines.get(line);
        if (!ROW.matcher(text).matches()) {
            throw new AssertionError("there is no such row above " + page.getFileName() + ":" + (line + 1));
        }
        return text.split("\\|");
    }

    private void write() {
        try {
            Files.write(page, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
