package dev.earshot.cli.attempts;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.Recordings;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file of {@code verify --attempts}. Each line is written at once and whole, so that the file is usable however the
 * process ends. Any number of threads may add lines.
 */
public final class AttemptFile implements AutoCloseable {
    private static final String HEADER = "protocol\tstage\tkind\tname\tsubject\tresult\teffort\tpart";

    /** At the start of a cell, a spreadsheet takes these for a formula, for a quotation, or for nothing. */
    private static final String SPECIAL_STARTS = "=+-@\" ";

    private final Path file;
    private final OutputStream out;
    private boolean isClosed;
    private @Nullable IOException failure;

    AttemptFile(Path file, OutputStream out) {
        this.file = file;
        this.out = out;
        write(HEADER);
    }

    /**
     * Replaces the file by one with the header alone.
     *
     * @throws InputException if it cannot be written
     */
    public static AttemptFile create(Console console, Path file) {
        try {
            Path place = OutputKind.ATTEMPTS.claim(console, file).toAbsolutePath();
            Path folder = place.getParent();
            if (folder != null && !Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
            return new AttemptFile(file, Files.newOutputStream(place));
        } catch (IOException e) {
            throw unwritable(file, e);
        }
    }

    /** Writes the attempts of this protocol. It throws nothing, so that no verdict depends on the file. */
    public Consumer<Attempt> of(String protocol) {
        return attempt -> write(Stream.of(
                        protocol,
                        Attempt.word(attempt.stage()),
                        Attempt.word(attempt.kind()),
                        attempt.name(),
                        attempt.subject(),
                        Attempt.word(attempt.result()),
                        Long.toString(attempt.effort()),
                        attempt.part())
                .map(AttemptFile::cell)
                .collect(Collectors.joining("\t")));
    }

    private static String cell(String text) {
        StringBuilder cell = new StringBuilder();
        if (!text.isEmpty() && SPECIAL_STARTS.indexOf(text.charAt(0)) >= 0) {
            cell.append('\\');
        }
        text.chars().forEach(each -> cell.append(escaped((char) each)));
        return cell.toString();
    }

    private static String escaped(char letter) {
        int type = Character.getType(letter);
        boolean isInvisible =
                type == Character.CONTROL || type == Character.LINE_SEPARATOR || type == Character.PARAGRAPH_SEPARATOR;
        return switch (letter) {
            case '\\' -> "\\\\";
            case '\t' -> "\\t";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            default -> isInvisible ? String.format(Locale.ROOT, "\\u%04x", (int) letter) : String.valueOf(letter);
        };
    }

    /** A cancelled task can end after its verification, and its line is then left out. */
    private synchronized void write(String line) {
        if (!isClosed && failure == null) {
            try {
                out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                failure = e;
            }
        }
    }

    /** @throws InputException if a line could not be written */
    @Override
    public synchronized void close() {
        isClosed = true;
        try {
            out.close();
        } catch (IOException e) {
            failure = failure == null ? e : failure;
        }
        if (failure != null) {
            throw unwritable(file, failure);
        }
    }

    private static InputException unwritable(Path file, IOException e) {
        return new InputException(
                "the attempts cannot be written to '" + file + "': " + Recordings.why(e)
                        + "; name another file with --attempts",
                e);
    }
}
