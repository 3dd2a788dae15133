package dev.earshot.cli.evidence;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** What the shell script in a folder of evidence prints, and its exit code. */
public record ScriptCheck(int exit, String output) {
    /** Runs it with this solver. */
    public static ScriptCheck run(Path evidence, String solver) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "smt/check.sh", solver)
                .directory(evidence.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ScriptCheck(process.waitFor(), output);
    }

    /** The result if all of so many scripts are confirmed. */
    public static ScriptCheck confirming(int scripts) {
        return new ScriptCheck(0, scripts + " of " + scripts + " scripts are unsat\n");
    }
}
