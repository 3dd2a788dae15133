package dev.earshot.cli;

import dev.earshot.cli.console.BugReport;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.ProtocolException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The process that the launcher script starts. */
public final class Main {
    private Main() {}

    /** Runs one command and exits with its exit code. */
    public static void main(String[] args) {
        // numbers are written alike everywhere
        Locale.setDefault(Locale.ROOT);
        Thread.setDefaultUncaughtExceptionHandler(new Uncaught(Thread.currentThread(), System.err));
        Console console = Console.ofProcess(System.getenv());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> refuseOthers(console), "earshot-exit"));
        System.exit(Shell.run(console, args));
    }

    /**
     * What nobody caught. Left to Java, it would end the main thread with exit code 1, that of a refuted claim, and the
     * command would wait for ever for another thread that ran out of memory.
     */
    static final class Uncaught implements Thread.UncaughtExceptionHandler {
        private final Thread main;
        private final PrintStream err;
        private final byte[] outOfMemory = (OutOfMemoryReport.ERROR + "\n").getBytes(StandardCharsets.UTF_8);
        private final int badInput = Exit.BAD_INPUT.code();

        /** Room to end the child processes. Another thread may take it, so the report and the exit need no memory. */
        private byte[] reserve = new byte[1 << 18];

        Uncaught(Thread main, PrintStream err) {
            this.err = err;
            this.main = main;
            // the first call of a method loads and links classes, which takes memory
            OutOfMemoryReport.caused(new Error());
            err.write(outOfMemory, 0, 0);
        }

        @Override
        public synchronized void uncaughtException(Thread thread, Throwable e) {
            if (OutOfMemoryReport.caused(e)) {
                reserve = null;
                err.write(outOfMemory, 0, outOfMemory.length);
                exit(badInput);
            } else if (thread == main && e instanceof LinkageError) {
                err.println(
                        "error: Earshot cannot start: " + e + "; install it again, or in a clone remove cli/target");
                exit(badInput);
            } else {
                err.print("Exception in thread \"" + thread.getName() + "\" ");
                e.printStackTrace(err);
                if (thread == main) {
                    err.print(BugReport.ADVICE);
                    exit(Exit.INTERNAL_ERROR.code());
                }
            }
        }

        /** Shutdown hooks may wait for the thread that failed, so they are not run; child processes are ended here. */
        private void exit(int code) {
            try {
                err.flush();
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            } finally {
                Runtime.getRuntime().halt(code);
            }
        }
    }

    /** If other code ends the process, its exit code is not an answer. */
    private static void refuseOthers(Console console) {
        Thread.getAllStackTraces().values().stream()
                .flatMap(trace -> exiting(trace).stream())
                .filter(caller -> !caller.getClassName().equals(Main.class.getName()))
                .findFirst()
                .ifPresent(caller -> {
                    console.err()
                            .println("error: the code at " + ProtocolException.place(caller)
                                    + " exited the JVM; throw an exception instead");
                    console.err().flush();
                    Runtime.getRuntime().halt(Exit.BAD_INPUT.code());
                });
    }

    /** Who told the process to exit, if this thread did; a signal does so in another way. */
    private static Optional<StackTraceElement> exiting(StackTraceElement[] trace) {
        return Stream.of(trace)
                .dropWhile(frame -> !frame.getClassName().equals(Runtime.class.getName())
                        || !frame.getMethodName().equals("exit"))
                .filter(frame -> !"java.base".equals(frame.getModuleName()))
                .findFirst();
    }
}
