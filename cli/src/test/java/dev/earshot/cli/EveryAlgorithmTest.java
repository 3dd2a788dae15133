package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.junit.Algorithms;
import dev.earshot.verifier.junit.Expectation;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test of a generated project, on a folder with several algorithms. */
@Tag("medium")
class EveryAlgorithmTest {
    @TempDir
    Path folder;

    private static List<String> failures(Algorithms algorithms) {
        List<String> messages = new ArrayList<>();
        algorithms.obligations().forEach(test -> {
            try {
                test.getExecutable().execute();
            } catch (org.opentest4j.TestAbortedException skipped) {
                // no failure
            } catch (Throwable e) {
                messages.add(e.getMessage());
            }
        });
        return messages;
    }

    @Test
    void a_public_constructor_without_a_proof_is_a_warning_and_fails_where_that_is_required() throws Exception {
        String source = Files.readString(Repository.root().resolve("maven/distribution/src/neighbours/Stubborn.java"))
                .replace("decide(own)", "decide(true)")
                .replaceFirst("static final class", "public Stubborn() {}\npublic Stubborn(String mode) {}\n$0");
        Path classes = Javac.compiled(folder, "org.other.Stubborn", source);
        String message = "no proof covers the public constructor Stubborn(String): ";
        try (var loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Algorithms all = Algorithms.beside(loader.loadClass("org.other.Stubborn"));

            assertThat(failures(all)).singleElement().asString().startsWith(message);
        }
    }

    @Test
    void an_anonymous_algorithm_fails_since_no_proof_covers_it() throws Exception {
        Path classes = Javac.compiled(
                folder,
                "own.Still",
                StillSource.text("Still", "1")
                        .replace("int x;", "int x; static Object wrong() { return new Still() {}; }"));
        try (var loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> named = loader.loadClass("own.Still");
            Algorithms others = Algorithms.beside(named).except(named, "it is proved elsewhere");

            assertThat(failures(others))
                    .containsExactly("own.Still$1 is not verified: it is an anonymous, local or inner class, which only"
                            + " the code around it can construct; fix that, or name it in Algorithms.except");
        }
    }

    @Tag("slow")
    @Test
    void each_algorithm_is_proved_or_named_with_what_must_fail() throws Exception {
        String source = Files.readString(Repository.root().resolve("maven/distribution/src/neighbours/Stubborn.java"));
        Javac.compiled(folder, "org.other.Stubborn", source);
        Javac.compiled(
                folder,
                "org.other.Mute",
                source.replace("Stubborn", "Mute").replaceFirst("(?s)static final class.*", "}"));
        Path classes = Javac.compiled(
                folder,
                "a.Yes",
                source.replace("org.other", "a").replace("Stubborn", "Yes").replace("decide(own)", "decide(true)"));
        try (var loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Class<?> sound = loader.loadClass("a.Yes");
            Class<?> stubborn = loader.loadClass("org.other.Stubborn");
            Algorithms all = Algorithms.beside(sound);
            Algorithms named = all.except(loader.loadClass("org.other.Mute"), "a draft")
                    .broken(stubborn, Expectation.refuted("agreement"));

            assertThat(failures(all))
                    .satisfiesExactly(
                            it -> assertThat(it).startsWith("org.other.Mute is not verified: it has no claims"),
                            it -> assertThat(it).contains("REFUTED", " verify org.other.Stubborn --classpath "));
            assertThat(failures(named.broken(sound, Expectation.refuted("agreement"))))
                    .singleElement()
                    .asString()
                    .startsWith("expected of Yes.agreement");
            assertThatThrownBy(() -> named.except(stubborn, "again")).hasMessageContaining("is named twice");
            assertThatThrownBy(() -> all.except(String.class, "none"))
                    .hasMessageContaining("is not an algorithm in the module of");
            assertThatThrownBy(() -> Algorithms.beside(String.class)).hasMessageStartingWith("there is no algorithm");
        }
    }
}
