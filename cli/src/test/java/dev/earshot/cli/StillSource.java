package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The source of an algorithm whose processes begin with a number and keep it. Its claim holds if that number is 1. */
final class StillSource {
    private StillSource() {}

    /** The class with this name in the package {@code own}. */
    static String text(String name, String number) {
        return """
                package own;

                import dev.earshot.specs.*;
                import java.util.*;

                public class NAME extends RoundProcess<Boolean, Boolean> {
                    int x;

                    protected void init(Boolean input) { x = NUMBER; }

                    protected List<Round<?>> rounds() { return List.of(new Stay()); }

                    protected Optional<Boolean> output() { return Optional.of(true); }

                    final class Stay extends Round<Boolean> {
                        public void send(Outbox<Boolean> out) {}

                        public void update(Mailbox<Boolean> in) {}
                    }

                    static final class Claims implements Specification<NAME> {
                        public void specify(Spec<NAME> spec) {
                            spec.invariant("x is 1", g -> g.forAll(p -> p.x == 1));
                        }
                    }
                }
                """.replace("NAME", name).replace("NUMBER", number);
    }

    /** The class {@code Start}, whose constant {@code X} a compiler copies into its users. */
    static String start(String packageName, String number) {
        return "package " + packageName + "; public class Start { public static final int X = " + number + "; }";
    }

    static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** A short check of the claim: exit code 0 if it holds, and 1 if not. */
    static Ran sample(Path folder, String... code) {
        return Ran.in(
                folder,
                Stream.concat(Stream.of("sample", "--n=2", "--rounds=10"), Stream.of(code))
                        .toArray(String[]::new));
    }

    static void assertExit(int exit, Ran ran) {
        assertThat(ran.exit()).as(ran.both()).isEqualTo(exit);
    }

    static void assertRefused(String message, Ran ran) {
        assertThat(ran.both()).isEqualTo("error: " + message + "\n");
        assertExit(3, ran);
    }
}
