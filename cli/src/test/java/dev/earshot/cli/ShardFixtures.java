package dev.earshot.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.CRC32;

/** What the tests of shards share. */
final class ShardFixtures {
    private ShardFixtures() {}

    /** All that a command left behind: exit code, both streams, and the bytes of each file but the shards and the copies of a study. */
    record Outcome(int exit, String out, String err, Map<String, String> files) {
        static Outcome of(Ran ran, Path folder) throws IOException {
            Map<String, String> files = new TreeMap<>();
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path file : all.filter(Files::isRegularFile).toList()) {
                    if (!file.toString().endsWith(".shard") && !isOfRepeatFolder(folder.relativize(file))) {
                        files.put(folder.relativize(file).toString(), Files.readString(file, ISO_8859_1));
                    }
                }
            }
            return new Outcome(ran.exit(), ran.out(), ran.err(), files);
        }

        /** A merge has no study file to copy. */
        private static boolean isOfRepeatFolder(Path file) {
            return StreamSupport.stream(file.spliterator(), false).anyMatch(Path.of("repeat")::equals);
        }
    }

    /** Runs a command whose arguments have no blanks. */
    static Ran ran(Path folder, String command) throws IOException {
        return Ran.in(Files.createDirectories(folder), command.split(" +"));
    }

    /** Runs all shards of a command, the last one first. */
    static List<Ran> shards(Path folder, String command, int count) throws IOException {
        List<Ran> shards = new ArrayList<>();
        for (int i = count - 1; i >= 0; i--) {
            shards.add(0, ran(folder, command + " --shard " + i + "/" + count));
        }
        return shards;
    }

    /** Edits the lines of a shard file, and computes their checksums anew as docs/formats/shard.md says. */
    static void rewrite(Path file, UnaryOperator<String> edit) throws IOException {
        String[] lines = edit.apply(Files.readString(file).replaceAll("\t[0-9a-f]{8}\n", "\n"))
                .split("\n");
        StringBuilder text = new StringBuilder(lines[0] + "\n");
        CRC32 checksum = new CRC32();
        for (int i = 1; i < lines.length; i++) {
            checksum.update((lines[i] + "\n").getBytes(UTF_8));
            text.append("%s\t%08x\n".formatted(lines[i], checksum.getValue()));
        }
        Files.writeString(file, text);
    }
}
