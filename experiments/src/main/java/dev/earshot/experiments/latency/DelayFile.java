package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.TableReader;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.text.TextFile;
import dev.earshot.runtime.text.UserPaths;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The file that {@code measured(FILE, …)}, {@code trace(FILE, …)} or {@code matrix(FILE, …)} names, as its options say to read it.
 *
 * <p>Every method throws {@link IllegalArgumentException} if the file cannot be read so, or can mean two things. The
 * message says where, and names the option that settles it.
 */
public final class DelayFile {
    /** The most delays that a list may have; each takes eight bytes. */
    static final int MAX_DELAYS = 20_000_000;

    private static final TextFile.Limits LIST = new TextFile.Limits(1_000_000_000, MAX_DELAYS, 1_000_000);
    private static final TextFile.Limits MATRIX = new TextFile.Limits(50_000_000, 500_000, 100_000);

    /**
     * The delays of a group.
     *
     * @param summary what was read, in one line, as in {@code 5 × 5, one way, 0.4 to 161 ms}
     * @param options that give these delays, with what was inferred, as in {@code ms, one way, column rtt}
     * @param changes of a trace; empty if its delay never changes, or an option says where runs start
     * @param lostProbes why a network without losses must not use these delays; empty if it may
     */
    public record Reading(
            Links links, String summary, String options, Optional<TraceChanges> changes, Optional<String> lostProbes) {
        /** Of delays that follow no clock, and lack no probe. */
        public Reading(Links links, String summary, String options) {
            this(links, summary, options, Optional.empty(), Optional.empty());
        }
    }

    private final DelayFileOptions options;
    private final Path path;
    private final TextFile file;

    private DelayFile(DelayFileOptions options, Path path, TextFile file) {
        this.path = path;
        this.options = options;
        this.file = file;
    }

    /** Whether the text of a delay names a file. */
    public static boolean isNamedBy(String text) {
        NamedValues call = NamedValues.of(text);
        return !call.values().isEmpty()
                && List.of("measured", "trace", "matrix").contains(call.name());
    }

    /** The text of a delay for times that have no direction, such as those of a disk. */
    public static String withoutDirection(String text) {
        return isNamedBy(text)
                        && DelayFileOptions.of(text, DelayFileRules.NEW_STUDY)
                                .direction()
                                .isEmpty()
                ? text.substring(0, text.lastIndexOf(')')) + ", one way)"
                : text;
    }

    /** What the options of a text that {@link #isNamedBy names a file} say of its delays. */
    public static Set<DelayTrait> traits(String text) {
        try {
            return DelayFileOptions.of(text, DelayFileRules.UNPARSED).traits();
        } catch (IllegalArgumentException e) {
            // a stored study may have an option that this Earshot does not know
            return Set.of(DelayTrait.LONG_TAIL);
        }
    }

    /** Checks the options and the limits, and reads no delay yet. */
    public static DelayFile open(String text, Path directory) {
        return open(text, directory, DelayFileRules.NEW_STUDY);
    }

    /** Like {@link #open(String, Path)}, for these rules. */
    public static DelayFile open(String text, Path directory, DelayFileRules rules) {
        return open(text, List.of(directory), rules);
    }

    /** The same, from the one of these folders that has the file. A stored study takes the first, as its runs did. */
    public static DelayFile open(String text, List<Path> directories, DelayFileRules rules) {
        DelayFileOptions options = DelayFileOptions.of(text, rules);
        List<Path> places = directories.stream()
                .map(directory -> UserPaths.resolve(directory, options.file()))
                .toList();
        if (rules == DelayFileRules.NEW_STUDY) {
            UserPaths.requireUnambiguous(options.file(), places);
        }
        Path path = places.stream()
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "'" + options.file()
                                + "' cannot be read as a text file; there is no file "
                                + places.stream()
                                        .map(place -> place.normalize().toString())
                                        .distinct()
                                        .collect(Collectors.joining(" or ")),
                        new NoSuchFileException(options.file())));
        if (rules == DelayFileRules.UNPARSED && !Files.isRegularFile(path)) {
            // a pipe can be read only once, and new runs may need it
            throw new IllegalArgumentException("'" + options.file() + "' is no regular file");
        }
        return new DelayFile(options, path, TextFile.open(path, options.file(), options.isMatrix() ? MATRIX : LIST));
    }

    /** The file as the user named it. */
    public String name() {
        return file.name();
    }

    /** Where the file was found. */
    public Path path() {
        return path;
    }

    /** The number of lines. */
    public long lines() {
        return file.lines();
    }

    /** Reads the file; the result gives the delays of a group of n. */
    public IntFunction<Reading> read() {
        List<String> head = TableReader.head(file, options.skip().orElse(0));
        if (head.stream().allMatch(String::isBlank)) {
            throw new IllegalArgumentException(name() + " is empty");
        }
        boolean ping = PingOutputReader.is(head);
        if (options.isMatrix() && ping) {
            throw new IllegalArgumentException(name() + " is the output of ping or fping; read it with measured(…)");
        } else if (options.isMatrix()) {
            return new LinkDelays(DelayMatrixReader.read(options.table(file, head), options), options)::of;
        } else if (ping && options.isCumulative()) {
            throw new IllegalArgumentException(
                    name() + " is the output of ping or fping; leave out the option 'cumulative'");
        } else if (!ping && options.host().isPresent()) {
            throw new IllegalArgumentException(
                    "the option 'host' is for the output of ping and fping, and " + name() + " is a table");
        }
        Reading all = ping ? PingOutputReader.read(file, options) : DelayListReader.read(file, head, options);
        return n -> all;
    }

    /** A hash of the text, whatever its encoding and line endings: the name-based UUID of its lines. */
    public String identity() {
        try (BufferedReader lines = new BufferedReader(file.reader())) {
            MessageDigest md5 = MessageDigest.getInstance("MD5");
            try (Writer digested = new BufferedWriter(new OutputStreamWriter(
                    new DigestOutputStream(OutputStream.nullOutputStream(), md5), StandardCharsets.UTF_8))) {
                String separator = "";
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    digested.append(separator).append(line);
                    separator = "\n";
                }
            }
            // version 3 and the variant of RFC 9562, as UUID.nameUUIDFromBytes sets them
            ByteBuffer hash = ByteBuffer.wrap(md5.digest());
            long high = (hash.getLong() & ~0xF000L) | 0x3000L;
            long low = (hash.getLong() & ~(3L << 62)) | (2L << 62);
            return new UUID(high, low).toString();
        } catch (IOException | NoSuchAlgorithmException e) {
            throw TextFile.unreadable(name(), e);
        }
    }
}
