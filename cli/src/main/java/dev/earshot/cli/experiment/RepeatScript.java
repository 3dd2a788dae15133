package dev.earshot.cli.experiment;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The script of a {@link RepeatFolder}. It is for a POSIX shell, on whatever system it is written. */
@NullMarked
final class RepeatScript {
    private static final String START = "#!/bin/sh\n# Repeats a study";

    private static final String COPY = "# Copied: ";

    private RepeatScript() {}

    /**
     * @param directory the place of the working directory among the copies; empty if it is their top
     * @param arguments of {@code earshot experiment}
     */
    static String text(
            String version, List<String> remarks, List<String> copies, String directory, List<String> arguments) {
        return START + " that was run with Earshot " + comment(version) + ".\n"
                + "# Usage: sh " + RepeatFolder.SCRIPT + " [FOLDER], which gets the results; by default 'repeated'.\n"
                + remarks.stream().map(remark -> "# " + comment(remark) + "\n").collect(Collectors.joining())
                + copies.stream().map(copy -> COPY + comment(copy) + "\n").collect(Collectors.joining())
                + """
                set -e
                mkdir -p -- "${1:-repeated}"
                out=$(CDPATH='' cd -- "${1:-repeated}" && pwd)
                CDPATH='' cd -- "$(dirname -- "$0")"
                """
                + (directory.isEmpty()
                        ? ""
                        : "mkdir -p " + quoted("./" + directory) + "\ncd " + quoted("./" + directory) + "\n")
                + "exec \"${EARSHOT:-earshot}\" experiment "
                + arguments.stream().map(RepeatScript::quoted).collect(Collectors.joining(" "))
                + " --out \"$out\"\n";
    }

    /** A line break would end the comment, and let a file's name run as a command. */
    private static String comment(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    private static String quoted(String word) {
        return word.matches("[\\w./:@%+,=-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The copies that a script lists, as far as they are files in its folder. */
    static List<Path> copies(Path script) throws IOException {
        if (!isAt(script)) {
            return List.of();
        }
        Path folder = script.resolveSibling(".").toRealPath();
        List<Path> copies = new ArrayList<>();
        for (String line : new String(Files.readAllBytes(script), StandardCharsets.UTF_8).split("\n", -1)) {
            File copy = line.startsWith(COPY) ? new File(folder.toFile(), line.substring(COPY.length())) : null;
            if (copy != null && copy.isFile() && copy.toPath().toRealPath().startsWith(folder)) {
                copies.add(copy.toPath());
            }
        }
        return copies;
    }

    /** Whether the file is such a script. */
    static boolean isAt(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(START.length()), StandardCharsets.UTF_8).equals(START);
        }
    }
}
