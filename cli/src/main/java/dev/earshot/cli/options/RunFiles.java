package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.Recordings;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/** Saves each run that a command shows in its own file, for replay. */
public final class RunFiles {
    /** Where runs are kept if nobody says where; many commands may do so at a time. */
    private static final Path DEFAULT = Path.of("target/earshot");

    private final String command;
    private final Console console;
    private final Path folder;
    private final ClassPathOption classPath;
    private final Set<String> names = new HashSet<>();

    /** A run in its file, and the command that replays it. */
    public record Kept(Path file, String replay) {}

    /** @param folder where the operator wants them, or null */
    public RunFiles(String command, Console console, Path folder, ClassPathOption classPath) {
        this.command = command;
        this.console = console;
        this.folder = folder == null ? DEFAULT : folder;
        this.classPath = classPath;
    }

    /**
     * Writes a run that breaks a claim.
     *
     * @throws InputException if it cannot be written
     */
    public Kept keep(Protocol<?> protocol, String claim, Trace trace) {
        Path file = write(
                console, folder.resolve(unused(Recordings.fileName(command, protocol.name(), claim))), protocol, trace);
        return new Kept(file, classPath.replaying(file));
    }

    /**
     * Writes a counterexample, and tells where it is. If the default folder cannot be written, as in a read-only
     * working directory, that is a temporary folder: the verdict must not be lost for want of a file. For the same
     * reason the name gets a number if a file of the user has it.
     *
     * @throws InputException if it cannot be written
     */
    public static Path write(Console console, Path file, Protocol<?> protocol, Trace trace) {
        try {
            Path free = file;
            for (int i = 2; OutputKind.TRACE.isForeign(console.resolve(free)); i++) {
                free = file.resolveSibling(numbered(file.getFileName().toString(), i));
            }
            Recordings.write(console, free, protocol, trace);
            return free;
        } catch (InputException unwritable) {
            if (!DEFAULT.equals(file.getParent())) {
                throw unwritable;
            }
            try {
                Path elsewhere = Files.createTempDirectory("earshot-run-").resolve(file.getFileName());
                Recordings.write(console, elsewhere, protocol, trace);
                return elsewhere;
            } catch (IOException e) {
                throw Recordings.unwritable("the run", DEFAULT, e, "--out");
            }
        }
    }

    /**
     * Locks a folder that the operator has named, before any long work starts.
     *
     * @throws InputException if it cannot be used
     */
    public static void takeIfNamed(Console console, Path folder) {
        if (!folder.equals(DEFAULT)) {
            console.folders().take(console, folder, "--out");
        }
    }

    /**
     * The name, with a number added if it is taken. Claim names may differ only in characters that file names cannot
     * have, or in case, which some file systems ignore.
     */
    public String unused(String name) {
        String unused = name;
        for (int i = 2; !names.add(unused.toLowerCase(Locale.ROOT)); i++) {
            unused = numbered(name, i);
        }
        return unused;
    }

    private static String numbered(String name, int number) {
        return name.replace(".itf.json", "-" + number + ".itf.json");
    }
}
