package dev.earshot.log.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.simulation.Algorithm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One member's folder, and the {@link MemberMain} that runs on it from time to time. */
final class Child {
    final String name;
    final Path folder;

    /** The slot events of its starts, in order. */
    final List<Path> events = new ArrayList<>();

    private final Algorithm algorithm;
    private final Path notices;
    private BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private volatile @Nullable Process process;
    private volatile int port;

    Child(String name, Algorithm algorithm, Path home, Path notices) {
        this.name = name;
        this.algorithm = algorithm;
        this.folder = home.resolve(name);
        this.notices = notices;
    }

    Path nextEvents() {
        events.add(folder.resolveSibling(name + "-" + events.size() + ".events"));
        return events.get(events.size() - 1);
    }

    /** Starts the JVM, with the others as {@code NAME=ADDRESS}. */
    void start(List<String> others) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                MemberMain.class.getName(),
                algorithm.name(),
                name,
                folder.toString(),
                nextEvents().toString(),
                Integer.toString(FreePorts.next())));
        command.addAll(others);
        Process started = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(notices.toFile()))
                .start();
        process = started;
        BlockingQueue<String> queue = new LinkedBlockingQueue<>();
        answers = queue;
        Thread reader = new Thread(() -> readAnswers(started, queue), "output of " + name);
        reader.setDaemon(true);
        reader.start();
    }

    private void readAnswers(Process from, BlockingQueue<String> to) {
        try (BufferedReader in = from.inputReader(StandardCharsets.UTF_8)) {
            for (String line; (line = in.readLine()) != null; ) {
                if (line.startsWith(MemberMain.ANSWER)) {
                    to.add(line.substring(MemberMain.ANSWER.length()));
                }
            }
        } catch (IOException killed) {
            // a killed process has no more output
        }
        to.add(name + " has ended; see " + notices);
    }

    private String answer() throws InterruptedException {
        String answer = answers.poll(Cluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertThat(answer).as("the answer of %s; see %s", name, notices).isNotNull();
        return answer;
    }

    void awaitPort() throws InterruptedException {
        String answer = answer();
        assertThat(answer).containsOnlyDigits();
        port = Integer.parseInt(answer);
    }

    /** Where it listens, or 0. */
    int port() {
        return port;
    }

    /** Its state after all that was acknowledged. */
    String state() throws IOException, InterruptedException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        return answer();
    }

    /** Sends a signal such as {@code STOP}. */
    void signal(String signal) throws IOException, InterruptedException {
        assertThat(process.isAlive()).as("%s runs; see %s", name, notices).isTrue();
        Process kill = new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + process.pid()).start();
        assertThat(kill.waitFor()).isZero();
    }

    /** Sends SIGKILL, which also ends a stopped process. */
    void kill() {
        port = 0;
        if (process != null) {
            process.destroyForcibly();
        }
    }

    void awaitEnd() {
        if (process != null) {
            process.onExit().join();
        }
    }
}
