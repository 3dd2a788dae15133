package dev.earshot.cli.console;

import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The files that runs are kept in. */
public final class Recordings {
    /** So much of a claim's name goes into that of a file, which most systems limit to 255 bytes. */
    private static final int LONGEST_CLAIM = 150;

    private Recordings() {}

    /** The default file name for a run that breaks a claim. It names the command, since each finds a run of its own. */
    public static String fileName(String command, String protocol, String claim) {
        String name = claim.replaceAll("[^A-Za-z0-9]+", "-");
        if (name.length() > LONGEST_CLAIM) {
            name = name.substring(0, LONGEST_CLAIM) + "-" + Integer.toHexString(claim.hashCode());
        }
        return command + "-" + protocol + "-" + name + ".itf.json";
    }

    /**
     * The file itself, unless it is missing and a command has kept a run under its name with the command in front. Then
     * it is the latest such file, and stderr says so.
     */
    public static Path locate(Console console, Path file) {
        if (file.getFileName() == null || !Files.notExists(console.resolve(file))) {
            return file;
        }
        Optional<Path> kept = Stream.of("verify", "explore", "sample", "run", "simulate")
                .map(command -> file.resolveSibling(command + "-" + file.getFileName()))
                .filter(other -> Files.isRegularFile(console.resolve(other)))
                .max(Comparator.comparingLong(
                        other -> console.resolve(other).toFile().lastModified()));
        kept.ifPresent(
                other -> console.err().println("note: there is no '" + file + "'; using '" + other + "' instead"));
        return kept.orElse(file);
    }

    /**
     * Reads a file.
     *
     * @throws InputException if it cannot be read
     * @throws dev.earshot.specs.itf.MalformedFileException if it is not a recorded run
     */
    public static ItfFile read(Console console, Path file) {
        Path place = console.resolve(file);
        if (Files.isDirectory(place)) {
            throw new InputException(
                    "'" + file + "' is a folder; name a file that verify, explore, sample or run has written");
        }
        try {
            return ItfFile.read(file.toString(), place);
        } catch (IOException e) {
            throw new InputException(
                    "'" + file + "' cannot be read: " + why(e)
                            + "; name a file that verify, explore, sample or run has written",
                    e);
        }
    }

    /**
     * Writes an executed run to a file, in place of an earlier one; creates its folder.
     *
     * @throws InputException if it cannot be written
     */
    public static void write(Console console, Path file, Protocol<?> protocol, Trace trace) {
        write(console, file, OutputKind.TRACE, ItfWriter.write(protocol, trace));
    }

    /**
     * The same for a run as text, in any format.
     *
     * @throws InputException if it cannot be written
     */
    public static void write(Console console, Path file, OutputKind kind, String text) {
        Path place = kind.claim(console, file);
        try {
            if (place.getParent() != null) {
                Files.createDirectories(place.getParent());
            }
            Files.writeString(place, text);
        } catch (IOException e) {
            throw new InputException(
                    "the run cannot be saved to '" + file + "': " + why(e) + "; name another place", e);
        }
    }

    /**
     * The error for something that cannot be written.
     *
     * @param option with which another folder can be named
     */
    public static InputException unwritable(String what, Path place, IOException e, String option) {
        return new InputException(
                what + " cannot be written to '" + place + "': " + why(e) + "; name another folder with " + option, e);
    }

    /** What is wrong, in words. */
    public static String why(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "there is no such file";
        }
        if (e instanceof AccessDeniedException) {
            return "access is denied";
        }
        if (e instanceof FileSystemException failed && failed.getReason() != null) {
            return failed.getReason().toLowerCase(Locale.ROOT);
        }
        return e instanceof FileAlreadyExistsException ? "a file is in the way of a folder" : e.toString();
    }
}
