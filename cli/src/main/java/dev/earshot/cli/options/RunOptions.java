package dev.earshot.cli.options;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.OutputKind;
import dev.earshot.cli.console.Refutation;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/** What a single run begins with, and where it is kept. */
public final class RunOptions {
    @Option(
            names = "--inputs",
            paramLabel = "VALUES",
            description = "The inputs of p0, p1, …, as in 3,1,2 (default: different ones).")
    String inputs;

    @Option(
            names = "--synchronous",
            description = "Allow a synchronous algorithm, which a late message can make decide wrongly.")
    public boolean synchronous;

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Where to write the run, or the first of several, for replay.")
    public Path file;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "target/earshot",
            description = "Where to keep a failing run, unless --record says (default: target/earshot).")
    public Path folder;

    /** The inputs of p0, p1, … */
    public List<Object> values(Protocol<?> algorithm, int n) {
        return InputTexts.parse(inputs, algorithm, n);
    }

    /** Locks the folder, and refuses a file of the user as the recording, before any run. */
    public void takePlaces(Console console) {
        RunFiles.takeIfNamed(console, folder);
        if (file != null) {
            OutputKind.TRACE.claim(console, file);
        }
    }

    /** Where a run that refutes a claim is saved. */
    public Path kept(String command, Refutation<?> refutation) {
        return file == null ? folder.resolve(refutation.fileName(command)) : file;
    }
}
