package dev.earshot.cli.sources;

import dev.earshot.cli.console.InputException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A call of a project's build tool, or of its wrapper.
 *
 * @param line consists of constants, and needs no quotes in any shell
 */
record BuildCommand(Path root, String line) {
    private static final boolean WINDOWS = File.separatorChar == '\\';

    /** The call with the arguments for the tool that the project uses. */
    static BuildCommand of(Project project, String forMaven, String forGradle) {
        boolean isGradle = project.usesGradle();
        String name = isGradle ? "gradle" : "mvn";
        String suffix = isGradle ? ".bat" : ".cmd";
        String wrapper = name + "w" + (WINDOWS ? suffix : "");
        String tool = Files.isExecutable(project.root().resolve(wrapper)) ? "." + File.separator + wrapper : name;
        return new BuildCommand(project.root(), tool + " " + (isGradle ? forGradle : forMaven));
    }

    /** Runs the tool. A file takes its output, since a daemon of the tool would keep a pipe open. */
    boolean succeeds(Path log) throws IOException {
        // the shell finds batch files, and reports a missing tool
        ProcessBuilder builder = new ProcessBuilder(
                        WINDOWS ? List.of("cmd", "/d", "/c", line) : List.of("sh", "-c", "exec " + line))
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // so short a build does not repay the optimising compiler; the user's options come later, and win
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, quick) -> quick + " " + given);
        Process process = builder.start();
        process.getOutputStream().close();
        try {
            return process.waitFor() == 0;
        } catch (InterruptedException e) {
            process.destroy();
            Thread.currentThread().interrupt();
            throw new InputException("the project's build was interrupted", e);
        }
    }
}
