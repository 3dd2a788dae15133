package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs parts in a child JVM, which is reused until the inputs change or a part fails. */
final class Worker implements AutoCloseable {
    /** The command that starts {@link WorkerMain} for a part. */
    interface Jvm {
        ProcessBuilder of(HeavyPart part) throws IOException;
    }

    private final Jvm jvm;
    private Process process;
    private PartInputs inputs;

    Worker(Jvm jvm) {
        this.jvm = jvm;
    }

    Result run(HeavyPart part, Path log, Duration limit) throws IOException {
        if (process == null || !process.isAlive() || !part.inputs().equals(inputs)) {
            close();
            inputs = part.inputs();
            process = jvm.of(part).redirectErrorStream(true).start();
        }
        BufferedWriter ids = process.outputWriter(UTF_8);
        ids.write(part.id() + "\n");
        ids.flush();
        ProcessHandle handle = process.toHandle();
        CompletableFuture<Void> watchdog = CompletableFuture.runAsync(
                () -> kill(handle), CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS));
        try (PrintStream out = new PrintStream(log.toFile(), UTF_8)) {
            Result result = awaitResult(out);
            if (result == Result.FAILED) {
                close();
            }
            return result;
        } finally {
            watchdog.cancel(false);
        }
    }

    private Result awaitResult(PrintStream log) throws IOException {
        BufferedReader output = process.inputReader(UTF_8);
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(WorkerMain.FINISHED)) {
                return Result.valueOf(line.substring(WorkerMain.FINISHED.length()));
            }
            log.println(line);
        }
        log.println("the JVM ended before the test did: it crashed, exited or reached --limit");
        return Result.FAILED;
    }

    private static void kill(ProcessHandle handle) {
        handle.descendants().forEach(ProcessHandle::destroyForcibly);
        handle.destroyForcibly();
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            // an orderly exit deletes the solver's temporary files
            process.getOutputStream().close();
            process.onExit()
                    .completeOnTimeout(process, 30, TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
            process = null;
        }
    }
}
