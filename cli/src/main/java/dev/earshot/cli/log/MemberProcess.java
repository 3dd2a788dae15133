package dev.earshot.cli.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.RuntimeMXBean;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;

/** A JVM that runs {@code earshot log serve}. */
final class MemberProcess {
    /** The options of this JVM that it gets too: not those that choose the compiler or write the class archive. */
    private static final String INHERITED =
            "(-D|-Xm|-Xs|-Xlog:cds|--sun-misc|--enable-native|-XX:(?!TieredStopAtLevel|ArchiveClassesAtExit)).*";

    private static final int PATIENCE_SECONDS = 2;

    final Process process;

    /** Its port for Redis clients once that is open; empty if it ends before. */
    final CompletableFuture<OptionalInt> port = new CompletableFuture<>();

    /** @param printed takes the other lines that it prints */
    MemberProcess(List<String> arguments, Consumer<String> printed) throws IOException {
        RuntimeMXBean jvm = ManagementFactory.getRuntimeMXBean();
        List<String> words = new ArrayList<>();
        words.add(Path.of(jvm.getSystemProperties().get("java.home"), "bin", "java")
                .toString());
        jvm.getInputArguments().stream()
                .filter(option -> option.matches(INHERITED))
                .forEach(words::add);
        words.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-cp", jvm.getClassPath(), "dev.earshot.cli.Main"));
        words.addAll(arguments);
        process = new ProcessBuilder(words).redirectErrorStream(true).start();
        Thread reader = new Thread(() -> read(printed), "earshot-member-output");
        reader.setDaemon(true);
        reader.start();
    }

    private void read(Consumer<String> printed) {
        try (BufferedReader lines = process.inputReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher ready = ServeCommand.READY.matcher(line);
                if (ready.matches()) {
                    port.complete(OptionalInt.of(Integer.parseInt(ready.group(1))));
                } else {
                    printed.accept(line);
                }
            }
        } catch (IOException e) {
            // the process was ended
        } finally {
            port.complete(OptionalInt.empty());
        }
    }

    /** Waits for its end, and kills it if that takes long. */
    void awaitEnd() {
        process.onExit()
                .completeOnTimeout(process, PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
        process.destroyForcibly().onExit().join();
    }
}
