package dev.earshot.cli.releases;

import dev.earshot.cli.Shell;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The exit code and the output of a command that ran in this JVM. */
record CommandResult(int exit, String out, String err) {
    static CommandResult in(Path folder, Object... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                folder,
                folder.resolve("caches"),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false,
                false,
                System::nanoTime,
                new Folders());
        int exit = Shell.run(console, Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        return new CommandResult(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
