package dev.earshot.cli.experiment;

import dev.earshot.cli.sources.ContentHash;
import dev.earshot.specs.engine.plumbing.ShellWords;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The script of a {@link RepeatFolder}. It is for a POSIX shell, on whatever system it is written. */
@NullMarked
final class RepeatScript {
    private static final String START = "#!/bin/sh\n# Repeats a study";

    private static final String COPY = "# Copied: ";
    private static final Pattern COPY_LINE = Pattern.compile(COPY + "(\\p{XDigit}{64}) (.+)");

    private RepeatScript() {}

    /**
     * @param copies the content of each, by its place
     * @param directory the place of the working directory among the copies; empty if it is their top
     * @param arguments of {@code earshot experiment}
     */
    static String text(
            String version,
            List<String> remarks,
            Map<String, byte[]> copies,
            String directory,
            List<String> arguments) {
        return heading(version)
                + "# Usage: sh " + RepeatFolder.SCRIPT + " [FOLDER], which gets the results; by default 'repeated'.\n"
                + "# If earshot is not on the PATH, set EARSHOT to its absolute path, or to that of a project's script.\n"
                + remarks.stream().map(remark -> "# " + comment(remark) + "\n").collect(Collectors.joining())
                + copies.entrySet().stream()
                        .map(copy -> COPY + ContentHash.of(copy.getValue()) + " " + comment(copy.getKey()) + "\n")
                        .collect(Collectors.joining())
                + """
                set -e
                mkdir -p -- "${1:-repeated}"
                out=$(CDPATH='' cd -- "${1:-repeated}" && pwd)
                CDPATH='' cd -- "$(dirname -- "$0")"
                """
                + (directory.isEmpty()
                        ? ""
                        : "mkdir -p " + ShellWords.forPosix("./" + directory) + "\ncd "
                                + ShellWords.forPosix("./" + directory) + "\n")
                + "exec \"${EARSHOT:-earshot}\" experiment "
                + arguments.stream().map(ShellWords::forPosix).collect(Collectors.joining(" "))
                + " --out \"$out\"\n";
    }

    private static String heading(String version) {
        return START + " that was run with Earshot " + comment(version) + ".\n";
    }

    /** A line break would end the comment, and let a file's name run as a command. */
    private static String comment(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    /** The real paths of the copies that a script lists, as far as they are in its folder and still have their hashes. */
    static List<Path> unchangedCopies(Path script) throws IOException {
        if (!isAt(script)) {
            return List.of();
        }
        Path folder = script.resolveSibling(".").toRealPath();
        List<Path> copies = new ArrayList<>();
        for (String line : new String(Files.readAllBytes(script), StandardCharsets.UTF_8).split("\n", -1)) {
            Matcher listed = COPY_LINE.matcher(line);
            if (listed.matches() && new File(folder.toFile(), listed.group(2)).isFile()) {
                Path copy = folder.resolve("./" + listed.group(2)).normalize();
                if (copy.startsWith(folder)
                        && copy.equals(copy.toRealPath())
                        && ContentHash.of(copy).equals(listed.group(1))) {
                    copies.add(copy);
                }
            }
        }
        return copies;
    }

    /** Whether the file is such a script. */
    static boolean isAt(Path file) throws IOException {
        return beginsWith(file, START);
    }

    /** Whether the file is such a script, and another release than this one wrote it. */
    static boolean isOfAnotherRelease(Path file, String version) throws IOException {
        return isAt(file) && !beginsWith(file, heading(version));
    }

    private static boolean beginsWith(Path file, String start) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(start.length()), StandardCharsets.UTF_8).equals(start);
        }
    }
}
