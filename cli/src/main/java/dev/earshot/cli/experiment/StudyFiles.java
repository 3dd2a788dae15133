package dev.earshot.cli.experiment;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.report.StoredSummary;
import dev.earshot.cli.sources.ContentHash;
import dev.earshot.experiments.run.AtomicFile;
import dev.earshot.experiments.run.InstanceCsv;
import dev.earshot.experiments.run.Origin;
import dev.earshot.experiments.run.Rows;
import dev.earshot.specs.engine.encoding.EncodedText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a study from losing a user's files in its folder. A file of another {@link OutputKind} is refused. A result that
 * was edited since the study wrote it is copied to {@code edited}; {@code docs/formats/experiment.md} has the format of
 * the hashes that tell this.
 */
@NullMarked
final class StudyFiles {
    private static final String HASHES = ".earshot-written-1";
    private static final String EDITED = "edited";
    private static final Pattern LINE = Pattern.compile("(?m)^([0-9a-f]{64})  ((?:plots/)?\\w[\\w.-]*\\.[a-z]+)$");
    private static final List<String> TABLES = List.of(Rows.FILE, InstanceCsv.FILE);

    private final Console console;
    private final Path folder;
    private final Map<String, String> hashes = new TreeMap<>();
    private final Set<String> written = new HashSet<>(TABLES);

    /** @param folder as the user named it */
    StudyFiles(Console console, Path folder) {
        this.console = console;
        this.folder = folder;
    }

    /** Locks the folder, refuses it if a result would replace a file of the user, and saves what the user has edited. */
    void take() {
        console.folders().take(console, folder, "--out");
        claim("experiment.txt", OutputKind.ORIGIN);
        claim("report.html", OutputKind.PAGE);
        claim(StoredSummary.FILE, OutputKind.REPORT);
        claim(Rows.FILE, OutputKind.RUNS);
        claim(InstanceCsv.FILE, OutputKind.INSTANCES);
        claim("plots/main.svg", OutputKind.PLOT);
        claim("plots/main.csv", OutputKind.PLOT);
        // a log has no header, so only the origin beside it tells whose it is
        if (!Origin.hasStudy(place("")) && Files.exists(place("runs.log"))) {
            throw OutputKind.RUNS.refusal(folder.resolve("runs.log"));
        }
        try {
            if (Files.isRegularFile(place(HASHES))) {
                LINE.matcher(EncodedText.legible(Files.readAllBytes(place(HASHES))))
                        .results()
                        .forEach(line -> hashes.put(line.group(2), line.group(1)));
                saveEdited();
                // an interrupted study changes these, and would then seem to be edited
                TABLES.forEach(hashes::remove);
                writeHashes();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the results in " + folder + " cannot be checked for edits", e);
        }
    }

    private void claim(String name, OutputKind kind) {
        kind.claim(console, folder.resolve(name));
    }

    /** Refuses a plot that is about to be written or deleted, if it is a file of the user. */
    void claimPlot(Path file) {
        String name = "plots/" + file.getFileName();
        claim(name, OutputKind.PLOT);
        written.add(name);
    }

    private void saveEdited() throws IOException {
        for (Map.Entry<String, String> entry : hashes.entrySet()) {
            Path file = place(entry.getKey());
            String hash = Files.isRegularFile(file) ? ContentHash.of(file) : entry.getValue();
            String copy = EDITED + "/" + hash.substring(0, 8) + "-" + file.getFileName();
            if (!hash.equals(entry.getValue()) && !Files.exists(place(copy))) {
                Files.createDirectories(place(EDITED));
                Files.copy(file, place(copy));
                console.err()
                        .println("note: " + folder.resolve(entry.getKey()) + " was edited; that version is kept as "
                                + folder.resolve(copy));
            }
        }
    }

    /** Records what the study has written, after its report. */
    void record() {
        written.addAll(List.of("report.html", StoredSummary.FILE));
        try {
            for (String name : written) {
                hashes.remove(name);
                if (Files.isRegularFile(place(name))) {
                    hashes.put(name, ContentHash.of(place(name)));
                }
            }
            writeHashes();
        } catch (IOException e) {
            throw new UncheckedIOException("results cannot be written to " + folder, e);
        }
    }

    private void writeHashes() throws IOException {
        AtomicFile.write(
                place(HASHES),
                hashes.entrySet().stream()
                        .map(it -> it.getValue() + "  " + it.getKey() + "\n")
                        .collect(Collectors.joining()));
    }

    private Path place(String name) {
        return console.resolve(folder.resolve(name));
    }
}
