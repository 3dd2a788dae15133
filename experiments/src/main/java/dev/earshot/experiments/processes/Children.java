package dev.earshot.experiments.processes;

import dev.earshot.specs.engine.plumbing.FolderTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The JVMs of a group in a folder of their own. The JVMs are killed and the folder is removed when this is closed, or
 * when this JVM ends. Thread-safe.
 */
final class Children implements AutoCloseable {
    private final Path folder;
    private final Process[] running;
    private final int[] lives;
    private final StringBuilder happened = new StringBuilder();
    private final Thread hook = new Thread(this::remove, "earshot-children");
    private boolean over;

    Children(int n) throws IOException {
        this.folder = Files.createTempDirectory("earshot-group");
        this.running = new Process[n];
        this.lives = new int[n];
        Runtime.getRuntime().addShutdownHook(hook);
    }

    Path folder() {
        return folder;
    }

    /** Starts the process unless it runs, and tells it all that has happened. */
    synchronized void start(int p) throws IOException {
        if (over || running[p] != null) {
            return;
        }
        Path history = Files.createFile(history(p, lives[p]++));
        running[p] = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Child.class.getName(),
                        folder.toString(),
                        "" + p,
                        history.toString())
                .redirectErrorStream(true)
                .redirectOutput(log(p).toFile())
                .start();
        write(running[p], happened.toString());
    }

    /** As {@code kill -9}. */
    synchronized void kill(int p) {
        if (running[p] != null) {
            running[p].destroyForcibly().onExit().join();
            running[p] = null;
        }
    }

    synchronized void tell(int incident) {
        String line = incident + " " + System.currentTimeMillis() + "\n";
        happened.append(line);
        Stream.of(running).filter(Objects::nonNull).forEach(child -> write(child, line));
    }

    private static void write(Process child, String lines) {
        try {
            child.getOutputStream().write(lines.getBytes(StandardCharsets.US_ASCII));
            child.getOutputStream().flush();
        } catch (IOException e) {
            // it has ended, which failure() tells
        }
    }

    /** Whether all that run have acted on the incident. */
    synchronized boolean haveSeen(int incident) {
        return IntStream.range(0, running.length)
                .allMatch(p -> running[p] == null || said(p).contains(Child.acknowledgement(incident)));
    }

    /** Why one has ended that was not killed. */
    synchronized Optional<String> failure() {
        return IntStream.range(0, running.length)
                .filter(p -> running[p] != null && !running[p].isAlive())
                .mapToObj(
                        p -> "the JVM of p" + p + " has ended by itself with exit code " + running[p].exitValue() + ": "
                                + said(p).lines()
                                        .filter(line -> !line.startsWith(Child.ACKNOWLEDGED))
                                        .reduce("it said nothing", (earlier, later) -> later))
                .findFirst();
    }

    synchronized boolean isOver() {
        return over;
    }

    private String said(int p) {
        try {
            return new String(Files.readAllBytes(log(p)), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path log(int p) {
        return folder.resolve("p" + p + ".log");
    }

    private Path history(int p, int life) {
        return folder.resolve("p" + p + "-" + life + ".history");
    }

    /** One for each life of the process. */
    synchronized List<Path> histories(int p) {
        return IntStream.range(0, lives[p]).mapToObj(life -> history(p, life)).toList();
    }

    synchronized void killAll() {
        over = true;
        IntStream.range(0, running.length).forEach(this::kill);
    }

    private synchronized void remove() {
        killAll();
        FolderTree.deleteWhatCanBe(folder);
    }

    @Override
    public void close() {
        remove();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // this JVM is ending
        }
    }
}
