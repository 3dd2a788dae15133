package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.cli.verify.VerifyCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchTest {
    @TempDir
    Path folder;

    /** The lines printed, as they come. */
    private static final class Lines extends OutputStream {
        final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        @Override
        public synchronized void write(int b) {
            if (b != '\n') {
                line.write(b);
                return;
            }
            lines.add(line.toString(StandardCharsets.UTF_8));
            line.reset();
        }

        String result() throws InterruptedException {
            return next("RESULT ");
        }

        String next(String beginning) throws InterruptedException {
            String next = lines.take();
            while (!next.startsWith(beginning)) {
                next = lines.take();
            }
            return next;
        }
    }

    /** Compiles an algorithm whose processes begin with this number, and never change it. */
    private String compiled(String number) throws IOException {
        String source = """
                package own;

                import dev.earshot.specs.*;
                import java.util.*;

                final class Still extends RoundProcess<Boolean, Boolean> {
                    int x;

                    @Override
                    protected void init(Boolean input) {
                        x = NUMBER;
                    }

                    @Override
                    protected List<Round<?>> rounds() {
                        return List.of(new Stay());
                    }

                    @Override
                    protected Optional<Boolean> output() {
                        return Optional.empty();
                    }

                    final class Stay extends Round<Boolean> {
                        @Override
                        public void send(Outbox<Boolean> out) {}

                        @Override
                        public void update(Mailbox<Boolean> in) {}
                    }

                    static final class Claims implements Specification<Still> {
                        @Override
                        public void specify(Spec<Still> spec) {
                            spec.invariant("x is 1", g -> g.forAll(p -> p.x == 1));
                        }
                    }
                }
                """;
        return folder.relativize(Javac.compiled(folder, "own.Still", source.replace("NUMBER", number)))
                .toString();
    }

    @Test
    void a_changed_class_is_verified_again() throws IOException, InterruptedException {
        String classes = compiled("2");
        Lines out = new Lines();
        PrintStream stdout = new PrintStream(out, true, StandardCharsets.UTF_8);
        Console console = new Console(
                folder,
                folder.resolve("target/caches"),
                stdout,
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                false,
                false,
                false,
                System::nanoTime,
                new Folders());
        Thread watch = new Thread(() -> Shell.run(console, "watch", "own.Still", "--classpath", classes));
        watch.start();
        try {
            assertThat(out.result()).startsWith("RESULT proved=0 refuted=1 ");

            compiled("1");

            assertThat(out.result()).startsWith("RESULT proved=2 refuted=0 ");
        } finally {
            watch.interrupt();
            watch.join();
        }
    }

    @Tag("medium")
    @Test
    void a_source_is_verified_again_when_one_that_it_uses_is_added_or_saved() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("Still.java"), StillSource.text("Still", "Start.X"));
        Lines out = new Lines();
        PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
        Console console = new Console(
                folder,
                folder.resolve("target/caches"),
                both,
                both,
                false,
                false,
                false,
                System::nanoTime,
                new Folders());
        Thread watch = new Thread(() -> Shell.run(console, "watch", "Still.java"));
        watch.start();
        try {
            assertThat(out.next("")).isEqualTo("Still.java:9: error: cannot find symbol");

            Files.writeString(folder.resolve("Start.java"), StillSource.start("own", "2"));
            assertThat(out.result()).startsWith("RESULT proved=0 refuted=1 ");

            Files.writeString(folder.resolve("Start.java"), StillSource.start("own", "1"));
            assertThat(out.result()).startsWith("RESULT proved=2 refuted=0 ");
        } finally {
            watch.interrupt();
            watch.join();
        }
    }

    @Test
    void a_verification_of_outdated_classes_has_no_report() throws IOException {
        String classes = compiled("1");
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Console console = new Console(
                folder,
                folder.resolve("target/caches"),
                both,
                both,
                false,
                false,
                false,
                System::nanoTime,
                new Folders());

        Shell.run(
                console,
                command -> ((VerifyCommand) command).abandonOn(CompletableFuture.completedFuture(true)),
                "verify",
                "own.Still",
                "--classpath",
                classes);

        assertThat(printed.toString(StandardCharsets.UTF_8)).isEmpty();
        assertThat(Ran.in(folder, "verify", "own.Still", "--classpath", classes).exit())
                .isZero();
    }

    @Test
    void without_a_class_path_there_is_nothing_to_watch() {
        Ran ran = Ran.in(folder, "watch", "LastVoting");

        assertThat(ran.err())
                .isEqualTo(
                        "error: there is nothing to watch; name a .java file, or the folder of your class files with --classpath\n");
        assertThat(ran.exit()).isEqualTo(3);
    }
}
