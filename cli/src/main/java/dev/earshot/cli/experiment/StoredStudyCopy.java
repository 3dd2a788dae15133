package dev.earshot.cli.experiment;

import dev.earshot.cli.report.StoredSummary;
import dev.earshot.experiments.BadExperimentException;
import dev.earshot.experiments.SettingLine;
import dev.earshot.experiments.file.ExperimentFile;
import dev.earshot.specs.engine.encoding.EncodedText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Reads the copy of a study file in a {@link RepeatFolder}, which releases up to 0.10.0 made in any encoding. None is
 * guessed: the results around the copy spell its words in UTF-8, and the right encoding is one that spells them alike.
 */
@NullMarked
final class StoredStudyCopy {
    private static final Pattern BEYOND_ASCII = Pattern.compile("\\w*(?:[^\\p{ASCII}\\h]\\w*)+");

    private StoredStudyCopy() {}

    /**
     * The entries of the file; empty unless it is an unchanged copy in another encoding than Earshot reads, and the results
     * tell which.
     *
     * @param name what the file is called, for messages
     */
    static Optional<List<SettingLine>> read(Path file, String name) {
        try {
            Path copy = file.toRealPath();
            for (Path folder = copy.getParent(); folder != null; folder = folder.getParent()) {
                if (RepeatScript.unchangedCopies(folder.resolve(RepeatFolder.SCRIPT))
                        .contains(copy)) {
                    return read(Files.readAllBytes(copy), name, storedText(folder));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<List<SettingLine>> read(byte[] bytes, String name, String stored) throws IOException {
        if (EncodedText.legible(bytes).indexOf('\uFFFD') < 0) {
            return Optional.empty();
        }
        long lineEnds = lineEnds(new String(bytes, StandardCharsets.ISO_8859_1));
        return Charset.availableCharsets().values().stream()
                .map(charset -> new String(bytes, charset))
                // a wrong encoding may take the end of a comment for the second byte of a character
                .filter(text -> lineEnds(text) == lineEnds)
                .flatMap(text -> entries(name, text).stream())
                .filter(entries -> isSpelledIn(stored, entries))
                .findFirst();
    }

    private static long lineEnds(String text) {
        return text.chars().filter(c -> c == '\n').count();
    }

    private static Optional<List<SettingLine>> entries(String name, String text) {
        try {
            return Optional.of(ExperimentFile.read(name, text));
        } catch (BadExperimentException wrongEncoding) {
            return Optional.empty();
        }
    }

    private static boolean isSpelledIn(String stored, List<SettingLine> entries) {
        return entries.stream()
                .flatMap(entry -> entry.values().stream())
                .flatMap(value -> BEYOND_ASCII.matcher(value.text()).results())
                .map(MatchResult::group)
                .allMatch(stored::contains);
    }

    /** The script, which names the copies, and the summary beside their folder, if it is still there. */
    private static String storedText(Path folder) throws IOException {
        return Files.readString(folder.resolve(RepeatFolder.SCRIPT)) + StoredSummary.textIn(folder.resolve(".."));
    }
}
