package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.cli.console.Words;
import dev.earshot.verifier.evidence.Evidence;
import dev.earshot.verifier.tla.TlaExport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The folder of {@code --evidence}. It lists the hash of each file that Earshot wrote, in the format of {@code sha256sum}.
 * Only a file that still has that hash is replaced or deleted, so an edited configuration is as safe as a user's own file.
 */
@NullMarked
final class EvidenceFolder {
    /** The name of the list. */
    static final String HASHES = "earshot.sha256";

    private static final String OPTION = "--evidence";
    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{64})  (README\\.md|(?:tla|smt)/\\w[\\w.-]*)");

    private record Entry(String hash, String path) {}

    private final Console console;
    private final Path folder;

    /**
     * Takes the folder, before anything is verified.
     *
     * @throws InputException if its README is not Earshot's
     */
    EvidenceFolder(Console console, Path folder, boolean isLocked) {
        this.console = console;
        this.folder = folder;
        if (!isLocked) {
            console.folders().take(console, folder, OPTION);
        }
        try {
            requireReplaceable(Evidence.README, entries());
        } catch (IOException e) {
            throw Recordings.unwritable("the evidence", folder, e, OPTION);
        }
    }

    /**
     * Replaces the earlier evidence, or else changes nothing.
     *
     * @return the lines that tell the user of it
     * @throws InputException if another file is in the way
     */
    String write(Evidence evidence) {
        try {
            List<Entry> old = entries();
            List<Entry> fresh = new ArrayList<>();
            for (Map.Entry<String, String> file : evidence.files().entrySet()) {
                requireReplaceable(file.getKey(), old);
                fresh.add(new Entry(Evidence.hash(file.getValue().getBytes(StandardCharsets.UTF_8)), file.getKey()));
            }
            // if the command is killed, the files of both versions are known
            list(Stream.concat(old.stream(), fresh.stream()).toList());
            for (Entry entry : old) {
                if (isAsWritten(entry.path(), old)) {
                    Files.delete(place(entry.path()));
                }
            }
            for (Map.Entry<String, String> file : evidence.files().entrySet()) {
                Files.createDirectories(
                        Objects.requireNonNull(place(file.getKey()).getParent()));
                Files.write(place(file.getKey()), file.getValue().getBytes(StandardCharsets.UTF_8));
            }
            list(fresh);
        } catch (IOException e) {
            throw Recordings.unwritable("the evidence", folder, e, OPTION);
        }
        TlaExport tla = evidence.tla();
        return "evidence: " + folder.resolve(Evidence.README) + ", with "
                + Words.count(tla.checks().size(), "check") + " for TLC and "
                + Words.count(evidence.scripts(), "SMT script") + "\n"
                + tla.omissions().stream()
                        .map(it -> "  not exported to TLA+: " + it + "\n")
                        .collect(Collectors.joining());
    }

    private Path place(String path) {
        return console.resolve(folder.resolve(path));
    }

    private List<Entry> entries() throws IOException {
        if (!Files.exists(place(HASHES), LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        if (!Files.isRegularFile(place(HASHES), LinkOption.NOFOLLOW_LINKS)) {
            throw refusal(HASHES);
        }
        List<Entry> entries = new ArrayList<>();
        for (String line : Files.readAllLines(place(HASHES), StandardCharsets.ISO_8859_1)) {
            Matcher entry = ENTRY.matcher(line);
            if (!entry.matches()) {
                throw refusal(HASHES);
            }
            entries.add(new Entry(entry.group(1), entry.group(2)));
        }
        return entries;
    }

    private void list(List<Entry> entries) throws IOException {
        Files.writeString(
                place(HASHES),
                entries.stream().map(it -> it.hash() + "  " + it.path() + "\n").collect(Collectors.joining()));
    }

    private boolean isAsWritten(String path, List<Entry> entries) throws IOException {
        return Files.isRegularFile(place(path), LinkOption.NOFOLLOW_LINKS)
                && entries.contains(new Entry(Evidence.hash(Files.readAllBytes(place(path))), path));
    }

    private void requireReplaceable(String path, List<Entry> entries) throws IOException {
        if (Files.exists(place(path), LinkOption.NOFOLLOW_LINKS) && !isAsWritten(path, entries)) {
            throw refusal(path);
        }
    }

    private InputException refusal(String path) {
        return new InputException("'" + folder.resolve(path) + "' would be replaced, but it is not as Earshot wrote it;"
                + " move it away, or name another folder with " + OPTION);
    }
}
