package dev.earshot.cli.ui;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Debugger;
import dev.earshot.cli.ui.worker.WorkerChannel;
import dev.earshot.cli.ui.worker.WorkerChannel.Call;
import dev.earshot.cli.ui.worker.WorkerChannel.Done;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A worker's process. It starts with the first call, and again after whatever ended it. */
final class WorkerProcess implements AutoCloseable {
    /** A call has no answer. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** The step of the run that was being computed; -1 if none was. */
        final int step;

        Failure(String why, int step) {
            super(why);
            this.step = step;
        }
    }

    private record Running(Process process, WorkerChannel wire) {}

    private final Console console;
    private final List<String> command;
    private final Duration patience;
    private final Object calling = new Object();
    private @Nullable Running running;
    private boolean closed;

    /** @param patience how long one call may take */
    WorkerProcess(Console console, List<String> command, Duration patience) {
        this.console = console;
        this.command = command;
        this.patience = Debugger.lifted(patience);
    }

    /** @throws Failure with a message for the user */
    Done call(Call call) {
        return call(call, text -> {});
    }

    /** Like {@link #call(Call)}, and passes on what the worker says that it is doing. */
    Done call(Call call, Consumer<String> activity) {
        synchronized (calling) {
            Running worker = started();
            CompletableFuture<Boolean> late = new CompletableFuture<Boolean>()
                    .completeOnTimeout(true, patience.toMillis(), TimeUnit.MILLISECONDS);
            var unused = late.thenAccept(isLate -> end(isLate ? worker : null));
            int step = -1;
            try {
                worker.wire().send(call);
                WorkerChannel.Message message = worker.wire().receive();
                for (; ; message = worker.wire().receive()) {
                    if (message instanceof WorkerChannel.Step begun) {
                        step = begun.index();
                    } else if (message instanceof WorkerChannel.Activity now) {
                        activity.accept(now.text());
                    } else {
                        break;
                    }
                }
                if (message instanceof Done done) {
                    return done;
                }
                if (message instanceof WorkerChannel.Failed failed) {
                    end(failed.fatal() ? worker : null);
                    throw new Failure(failed.why(), step);
                }
            } catch (IOException e) {
                // the process has ended, as if its output had
            } finally {
                late.complete(false);
            }
            end(worker);
            throw new Failure(
                    late.join()
                            ? "there was no answer within " + patience.toSeconds() + " s; try a smaller run"
                            : "the process that runs the code has ended; the terminal may say why",
                    step);
        }
    }

    private synchronized Running started() {
        if (closed) {
            throw new Failure("cancelled", -1);
        }
        if (running == null || !running.process().isAlive()) {
            try {
                Process process = new ProcessBuilder(command)
                        .directory(console.directory().toFile())
                        .start();
                Thread printer = new Thread(() -> print(process), "earshot-ui-output");
                printer.setDaemon(true);
                printer.start();
                running = new Running(
                        process,
                        new WorkerChannel(process.getInputStream(), process.getOutputStream(), console.err()::println));
            } catch (IOException e) {
                throw new Failure("no JVM can be started to run the code: " + e.getMessage(), -1);
            }
        }
        return running;
    }

    /** What the user's code prints goes to the terminal. */
    private void print(Process process) {
        try (BufferedReader printed = process.errorReader(StandardCharsets.UTF_8)) {
            char[] chunk = new char[8192];
            for (int count = printed.read(chunk); count > 0; count = printed.read(chunk)) {
                console.err().print(new String(chunk, 0, count));
            }
        } catch (IOException e) {
            // the process was ended
        }
    }

    private synchronized void end(@Nullable Running worker) {
        if (worker != null) {
            worker.process().descendants().forEach(ProcessHandle::destroyForcibly);
            worker.process().destroyForcibly();
            running = worker.equals(running) ? null : running;
        }
    }

    /** Ends the process once the call under way is answered, so that the next call loads the classes anew. */
    void renew() {
        synchronized (calling) {
            synchronized (this) {
                end(running);
            }
        }
    }

    /** Ends the process at once, and for good. */
    @Override
    public synchronized void close() {
        closed = true;
        end(running);
    }
}
