package dev.earshot.cli.console;

import dev.earshot.specs.engine.encoding.EncodedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The kinds of files that commands write. A command replaces or deletes a file only if it has the mark of the kind that
 * belongs there. The marks are text that every release has written anyway, so the files of earlier releases are known.
 */
@NullMarked
public enum OutputKind {
    TRACE("a trace", "\"earshot\"\\s*:\\s*\\{\\s*\"version\""),
    PICTURE("a picture of a run", "\\A<svg [^>]*class=\"earshot-run\""),
    PAGE("a page", "<title>[^<]* · Earshot</title>"),
    /** Of {@code verify} or {@code explore}, in each format, and the summary of a study. */
    REPORT(
            "a report",
            "(?m)^RESULT proved=[0-9]+ refuted="
                    + "|\\A\\{\\s*\"format\"\\s*:\\s*\"earshot-report/"
                    + "|\\A\\{\\s*\"earshot\"\\s*:\\s*[0-9]+,\\s*\"command\""
                    + "|<testsuites name=\"earshot\""
                    + "|\"driver\"\\s*:\\s*\\{\\s*\"name\"\\s*:\\s*\"Earshot\""
                    + "|<title>[^<]* · Earshot</title>"),
    DECIDED("a list of obligations", "\\A\\{\"protocol\":\"[^\"]*\",\"claim\":"),
    ATTEMPTS("a list of attempts", "\\Aprotocol\tstage\tkind\t"),
    LEMMAS("a lemma file", "(?m)^earshot-lemmas [0-9]"),
    SCRIPT("a script for a solver", "(?m)^\\(set-(option|logic) "),
    ORIGIN("the origin of a study", "(?m)^content of Earshot: |^later-loss: \\[.*\\R^timeout: \\[.*\\R^close: \\["),
    SHARD("a shard", "(?m)^earshot-shard/|\\A\\x00"),
    RUNS("a table of runs", "\\A(?=.*\\bcell\\b)(?=.*\\brepetition\\b)(?=.*\\bseed\\b)"),
    INSTANCES("a table of instances", "\\Acell,repetition,instance,"),
    /** A plot of a study, or its points. */
    PLOT("a plot", "\\Apanel,line,|\\A<svg [^>]* role=\"img\" font-family=\"system-ui, 'DejaVu Sans'"),
    LOG_RUNS("a table of runs", "\\Aprotocol,seed,commands_per_s,");

    /** A mark lies within so many bytes of the start of its file, or of the end. */
    private static final int WINDOW = 1 << 18;

    private final String noun;
    private final Pattern mark;

    OutputKind(String noun, String mark) {
        this.noun = noun;
        this.mark = Pattern.compile(mark);
    }

    /** Whether writing this kind to the place would lose something else. An empty file, a pipe or a device loses nothing. */
    public boolean isForeign(Path place) {
        if (!Files.isRegularFile(place)) {
            return false;
        }
        try {
            long size = Files.size(place);
            return size > 0 && !hasMark(place, 0) && !(size > WINDOW && hasMark(place, size - WINDOW));
        } catch (IOException e) {
            return true;
        }
    }

    private boolean hasMark(Path place, long offset) throws IOException {
        try (InputStream in = Files.newInputStream(place)) {
            in.skipNBytes(offset);
            return mark.matcher(EncodedText.legible(in.readNBytes(WINDOW))).find();
        }
    }

    /**
     * The place of a file that may be written or deleted.
     *
     * @param file as the user named it
     * @throws InputException if something else is there
     */
    public Path claim(Console console, Path file) {
        Path place = console.resolve(file);
        if (isForeign(place)) {
            throw refusal(file);
        }
        return place;
    }

    /** The error for a file that is not of this kind. */
    public InputException refusal(Path file) {
        return new InputException("'" + file + "' would be replaced, but it is not " + noun
                + " that Earshot wrote; move it away, or name another place for the output");
    }
}
