package dev.earshot.benchmarks.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** A fresh JVM with the flags of this one. It reports on its standard output, and ends with its parent. */
final class ChildJvm implements AutoCloseable {
    /** Tells reports from what a library prints. */
    private static final String MARK = "report ";

    /** In the child: the turns that the parent has given. */
    private static final Semaphore TURNS = new Semaphore(0);

    private final Process process;
    private final BufferedReader output;

    ChildJvm(String classPath, Class<?> main, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        // the first touch of a page would otherwise be charged to the first rows
        command.addAll(List.of("-XX:+AlwaysPreTouch", "-cp", classPath, main.getName()));
        command.addAll(arguments);
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        output = process.inputReader(UTF_8);
    }

    ChildJvm(Class<?> main, String... arguments) throws IOException {
        this(System.getProperty("java.class.path"), main, List.of(arguments));
    }

    /** The next report, or the empty string if the JVM has ended. */
    String next() throws IOException {
        for (String line; (line = output.readLine()) != null; ) {
            if (line.startsWith(MARK)) {
                return line.substring(MARK.length());
            }
        }
        return "";
    }

    /** The next report, which must come. */
    String expect() throws IOException {
        String report = next();
        if (report.isEmpty()) {
            throw new IllegalStateException("a JVM ended without its report; its error is above");
        }
        return report;
    }

    /** Has the JVM call the {@code answer} that it gave to {@link #serve}. */
    String ask() throws IOException {
        signal();
        return expect();
    }

    /** Ends the JVM's {@link #awaitTurn}, and returns the report that follows, or the empty string if it has ended. */
    String turn() throws IOException {
        try {
            signal();
        } catch (IOException e) {
            return "";
        }
        return next();
    }

    private void signal() throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
    }

    /** Sends SIGKILL, and waits for the end. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }

    /** In the child: sends the parent a line. */
    static void report(String line) {
        System.out.println(MARK + line);
    }

    /** In the child: answers each {@link #ask}, and ends the JVM when the parent has gone. */
    static void serve(Supplier<String> answer) {
        listen(() -> report(answer.get()));
    }

    /** In the work of {@link #child}: waits for the parent's {@link #turn}. */
    static void awaitTurn() throws InterruptedException {
        TURNS.acquire();
    }

    private static void listen(Runnable onSignal) {
        try {
            while (System.in.read() >= 0) {
                onSignal.run();
            }
        } catch (IOException e) {
            System.err.println("lost the parent: " + e);
        }
        Runtime.getRuntime().halt(1);
    }

    /** In the child: does the work, and ends the JVM whatever threads the work has left. */
    static void child(Callable<?> work) {
        new Thread(() -> listen(TURNS::release)).start();
        int status = 1;
        try {
            work.call();
            status = 0;
        } catch (Exception | LinkageError | VirtualMachineError e) {
            Thread.currentThread().getThreadGroup().uncaughtException(Thread.currentThread(), e);
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }
}
