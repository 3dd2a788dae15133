package dev.earshot.cli;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.verifier.Options;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A command that was run in this JVM: how it ended and what it printed.
 *
 * @param both stdout and stderr in the order printed, as a terminal shows them
 */
record Ran(int exit, String out, String err, String both) {
    static Ran in(Path directory, String... args) {
        return in(directory, UnaryOperator.identity(), withoutDerivation(args));
    }

    /** Runs {@code verify} as users do. Other tests skip the good rounds, which would add half to their cost. */
    static Ran deriving(Path directory, String... args) {
        return in(directory, UnaryOperator.identity(), args);
    }

    private static String[] withoutDerivation(String[] args) {
        return args.length > 0 && args[0].equals("verify")
                ? Stream.concat(
                                Stream.of("verify", "--no-derive"),
                                Stream.of(args).skip(1))
                        .toArray(String[]::new)
                : args;
    }

    /** Runs a command with {@link ToyCommandBudget}. */
    static Ran onToy(Path directory, String... args) {
        return in(directory, ToyCommandBudget::limited, withoutDerivation(args));
    }

    private static Ran in(Path directory, UnaryOperator<Options> budgets, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        // without a folder, whatever looks for one breaks
        Path caches = directory == null ? null : directory.resolve("target/caches");
        Console console = new Console(
                directory,
                caches,
                printer(out, both),
                printer(err, both),
                false,
                false,
                false,
                0,
                System::nanoTime,
                new Folders(),
                budgets);
        int exit = Shell.run(console, args);
        return new Ran(exit, text(out), text(err), text(both));
    }

    private static PrintStream printer(ByteArrayOutputStream one, ByteArrayOutputStream both) {
        return new PrintStream(
                new java.io.OutputStream() {
                    @Override
                    public void write(int b) {
                        one.write(b);
                        both.write(b);
                    }
                },
                true,
                StandardCharsets.UTF_8);
    }

    private static String text(ByteArrayOutputStream bytes) {
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
