package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Words;
import dev.earshot.cli.report.AnswerFormat;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report.ObligationReport;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The obligations that a verification has decided so far. If there is a folder, each is written to a file at once, so
 * that it survives however the process ends. They also go to stderr if the process is told to end. Callable from any
 * thread.
 */
public final class Decided implements AutoCloseable {
    /** The name of the file. */
    public static final String FILE = "decided.jsonl";

    private final Console console;
    private final Path folder;
    private final BufferedWriter file;
    private final List<String> lines = new ArrayList<>();
    private String protocol = "";
    private IOException failure;
    private boolean isInterrupted;

    /**
     * Begins the file, in place of what was there.
     *
     * @param folder where the operator wants it, or null for none
     * @throws InputException if it cannot be written
     */
    Decided(Console console, Path folder) {
        this.console = console;
        this.folder = folder;
        try {
            this.file = folder == null ? null : Files.newBufferedWriter(console.resolve(folder.resolve(FILE)));
        } catch (IOException e) {
            throw Recordings.unwritable("what is decided", folder, e, "--out");
        }
    }

    /** What comes next is of this protocol. */
    synchronized void begin(Protocol<?> next) {
        protocol = next.name();
        lines.clear();
    }

    /** Keeps the verdict on an obligation; that of its claim comes later, and may be another one. */
    synchronized void add(String claim, ObligationReport decided) {
        if (isInterrupted) {
            // what is cancelled comes back as unknown, and was not decided
            return;
        }
        lines.add("  " + decided.verdict().strength() + "   " + decided.name() + "   " + decided.where() + "\n");
        if (file == null) {
            return;
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("protocol", protocol);
        data.put("claim", claim);
        data.put("obligation", decided.name());
        data.put("where", decided.where().toString());
        data.put("strength", decided.verdict().strength());
        data.put("good", decided.verdict().isGood());
        try {
            file.write(AnswerFormat.line(data));
            file.flush();
        } catch (IOException e) {
            // told at the end: the threads that decide have nobody to tell it to
            failure = failure == null ? e : failure;
        }
    }

    /** Tells what was decided when the process is told to end. */
    synchronized void tell() {
        isInterrupted = true;
        console.err()
                .print("interrupted; of " + protocol + " " + Words.count(lines.size(), "obligation")
                        + " had been decided, and no claim\n" + String.join("", lines));
        console.err().flush();
    }

    /**
     * Ends the file.
     *
     * @throws InputException if some of it could not be written
     */
    @Override
    public synchronized void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            failure = failure == null ? e : failure;
        }
        if (failure != null) {
            throw Recordings.unwritable("what is decided", folder, failure, "--out");
        }
    }
}
