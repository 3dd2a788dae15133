package dev.earshot.cli;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.cli.verify.VerifyCommand;
import dev.earshot.verifier.store.ProofStore;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Runs the usual commands once and prints nothing, so that the launcher script can archive the classes they load. */
final class Rehearsal {
    private Rehearsal() {}

    /** Runs them in this process; see JEP 310. */
    public static void main(String[] args) {
        unpackSolver();
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Path here = Path.of("").toAbsolutePath();
        Console console =
                new Console(here, here, nowhere, nowhere, false, false, false, System::nanoTime, new Folders());
        Shell.run(console, "list");
        Shell.run(console, "--help");
        ProofStore store = ProofStore.inMemory();
        // the second time loads what reads the cache
        for (int i = 0; i < 2; i++) {
            Shell.run(console, verify -> ((VerifyCommand) verify).use(store), "verify", "LastVoting", "--cases", "20");
        }
        Shell.run(console, "sample", "OneThirdRule", "--n", "3", "--rounds", "100");
        Shell.run(console, "run", "LastVoting", "--n", "3");
    }

    private static void unpackSolver() {
        try {
            UncompressedZ3Jar.write(
                    Path.of(System.getProperty("java.class.path")),
                    UncompressedZ3Jar.folder(System.getProperty("os.name"), System.getProperty("os.arch")));
        } catch (IOException e) {
            // a read-only installation does without
            return;
        }
    }
}
