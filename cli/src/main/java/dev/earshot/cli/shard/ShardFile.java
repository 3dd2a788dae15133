package dev.earshot.cli.shard;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.experiments.run.ResultLineReader;
import dev.earshot.specs.engine.plumbing.Sha256;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * What is known of a shard file once it has been read up to its end, or to its first fault.
 *
 * @param name what messages call it
 * @param header empty if the fault is before its records
 * @param records how many are before the fault
 * @param digest of these records, whatever their order: threads finish runs in any order
 * @param fault why it is not whole; empty if it is
 */
record ShardFile(
        Path path, String name, Optional<Header> header, long records, BigInteger digest, Optional<String> fault) {
    static final String WHOLE = ".shard";
    static final String UNFINISHED = ".part";

    /** The folder, within that of the output, to which shards are written. */
    static final String FOLDER = "shards";

    /** Which shard of which study a file has. */
    record Header(Shard shard, StudyIdentity study) {}

    /**
     * Reads a file, and hands over each record that is before its first fault.
     *
     * @throws InputException if it is of another version of the format
     */
    static ShardFile read(Path path, String name, Consumer<ShardRecord> records) {
        Reading reading = new Reading(name, records);
        try {
            ResultLineReader.read(path, reading::line);
        } catch (IOException e) {
            reading.fail("it cannot be read: " + Recordings.why(e));
        }
        if (!reading.ended) {
            reading.fail("it lacks its last line, so it was cut short");
        }
        return new ShardFile(
                path,
                name,
                Optional.ofNullable(reading.header),
                reading.count,
                reading.digest,
                Optional.ofNullable(reading.fault));
    }

    static InputException damaged(String name, String fault) {
        return new InputException("'" + name + "' is not a complete shard: " + fault
                + "; copy it again, or remove it and run its shard again");
    }

    private static final class Reading {
        private final String name;
        private final Consumer<ShardRecord> records;
        private final ShardLines lines = new ShardLines();
        private final Map<String, List<String>> facts = new LinkedHashMap<>();
        private final MessageDigest sha256;
        private @Nullable Shard shard;
        private @Nullable Header header;
        private @Nullable String fault;
        private BigInteger digest = BigInteger.ZERO;
        private int version;
        private long count;
        private boolean ended;

        Reading(String name, Consumer<ShardRecord> records) {
            this.name = name;
            this.records = records;
            this.sha256 = Sha256.digest();
        }

        void fail(String why) {
            fault = fault == null ? why : fault;
        }

        void line(String line, int number) {
            if (fault != null) {
                return;
            } else if (number == 1) {
                format(line);
                return;
            }
            List<String> fields = lines.read(line).orElse(List.of());
            if (ended) {
                fail("line " + number + " comes after its last line");
            } else if (fields.isEmpty()) {
                fail("line " + number + " does not match its checksum");
            } else if (header == null) {
                header(fields, number);
            } else if (fields.equals(List.of(ShardLines.END))) {
                ended = true;
            } else {
                byte[] content = line.substring(0, line.lastIndexOf('\t')).getBytes(StandardCharsets.UTF_8);
                digest = digest.add(new BigInteger(1, sha256.digest(content)));
                count++;
                records.accept(new ShardRecord(name, version, number, fields));
            }
        }

        private void format(String line) {
            for (int known = 1; known <= ShardLines.VERSION; known++) {
                if (line.equals(ShardLines.FORMAT + known)) {
                    version = known;
                    return;
                }
            }
            if (line.matches(ShardLines.FORMAT + "[0-9]{1,9}")) {
                throw new InputException("'" + name + "' has the format " + line + ", and this Earshot reads "
                        + ShardLines.FIRST_LINE + "; use the Earshot that wrote it");
            }
            fail("it does not begin with " + ShardLines.FIRST_LINE);
        }

        private void header(List<String> fields, int number) {
            String kind = fields.get(0);
            if (shard == null && kind.equals(ShardLines.SHARD) && fields.size() == 2) {
                try {
                    shard = new Shard.Converter().convert(fields.get(1));
                } catch (TypeConversionException e) {
                    fail("in line " + number + ", " + e.getMessage());
                }
            } else if (kind.equals(ShardLines.STUDY) && fields.size() >= 2) {
                facts.put(fields.get(1), fields.subList(2, fields.size()));
            } else if (shard != null && kind.equals(ShardLines.BEGIN)) {
                header = new Header(shard, new StudyIdentity(facts));
            } else {
                fail("line " + number + " does not belong in its header");
            }
        }
    }
}
