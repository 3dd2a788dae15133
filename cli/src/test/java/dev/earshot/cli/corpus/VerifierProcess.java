package dev.earshot.cli.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * Runs commands in a child JVM, one after the other. A command is stopped as a user would, by a signal, at which
 * 0.7.0 writes its latest report. The next command then gets a new JVM.
 */
final class VerifierProcess implements AutoCloseable {
    private static final long POLL_MILLIS = 250;

    /** Why a command has ended. */
    enum Cause {
        FINISHED,
        STOPPED,
        CAPPED,
        DIED
    }

    /** @param exit the exit code, if the command has finished */
    record Ending(Cause cause, int exit) {}

    private final String classPath;
    private final Path folder;
    private Process process;
    private Path initialised;

    VerifierProcess(String classPath, Path folder) {
        this.classPath = classPath;
        this.folder = folder;
    }

    /**
     * @param command {@code javac} or {@code earshot}, and the arguments
     * @param isLastLine whether to stop the command after this line of its output
     * @param limit of CPU time
     */
    Ending run(List<String> command, PrintStream log, Predicate<String> isLastLine, Optional<Duration> limit)
            throws IOException, InterruptedException {
        if (process == null) {
            process = start();
        }
        ProcessHandle child = process.toHandle();
        AtomicReference<Cause> cause = new AtomicReference<>(Cause.DIED);
        Optional<Thread> watch = limit.map(it -> watch(child, cpuTime(child).plus(it), cause));
        BufferedWriter commands = process.outputWriter(UTF_8);
        commands.write(String.join("\t", command) + "\n");
        commands.flush();
        BufferedReader output = process.inputReader(UTF_8);
        int exit = -1;
        try {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.startsWith(VerifierProcessMain.EXIT) && cause.compareAndSet(Cause.DIED, Cause.FINISHED)) {
                    exit = Integer.parseInt(line.substring(VerifierProcessMain.EXIT.length()));
                    break;
                }
                log.println(line);
                if (isLastLine.test(line) && cause.compareAndSet(Cause.DIED, Cause.STOPPED)) {
                    child.destroy();
                }
            }
        } finally {
            watch.ifPresent(Thread::interrupt);
        }
        if (cause.get() != Cause.FINISHED) {
            process.waitFor();
            process = null;
        }
        return new Ending(cause.get(), exit);
    }

    /** The log of the classes that the JVM of the latest command has initialised. */
    String initialisedClasses() throws IOException {
        return new String(Files.readAllBytes(initialised), UTF_8);
    }

    private Process start() throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmn128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=256m",
                // both limits are in real time, and only end a hang
                "-Dearshot.patience.millis=300000",
                "-Dearshot.call.seconds=600"));
        if (Runtime.version().feature() >= 23) {
            command.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED"));
        }
        initialised = Files.createTempFile(folder, "initialised", ".log");
        command.add(ExecutedCode.jvmOption(initialised));
        command.addAll(List.of("-cp", classPath, VerifierProcessMain.class.getName()));
        return new ProcessBuilder(command)
                // verify searches its working directory for sources, and refuses one as large as all the results
                .directory(Files.createDirectories(folder.resolve("work")).toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static Thread watch(ProcessHandle child, Duration end, AtomicReference<Cause> cause) {
        Thread watch = new Thread(() -> {
            try {
                while (cpuTime(child).compareTo(end) < 0) {
                    Thread.sleep(POLL_MILLIS);
                }
                if (cause.compareAndSet(Cause.DIED, Cause.CAPPED)) {
                    child.destroy();
                    // a verification that loops does not heed the signal, and no report is awaited
                    child.onExit()
                            .completeOnTimeout(child, 10, TimeUnit.SECONDS)
                            .join()
                            .destroyForcibly();
                }
            } catch (InterruptedException commandHasEnded) {
                Thread.currentThread().interrupt();
            }
        });
        watch.setDaemon(true);
        watch.start();
        return watch;
    }

    private static Duration cpuTime(ProcessHandle child) {
        return child.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            // an orderly exit deletes the solver's temporary files
            process.getOutputStream().close();
            process.onExit()
                    .completeOnTimeout(process, 2, TimeUnit.MINUTES)
                    .join()
                    .destroyForcibly();
            process = null;
        }
    }
}
