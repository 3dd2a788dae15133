package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.loading.ProtocolScanner;
import dev.earshot.verifier.junit.Earshot;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaleClassFilesTest {
    private static final Path CLASSES = FrozenRelease.FIRST.file("classes.jar");
    private static final String MESSAGE =
            "class tutorial.MajorityVote was compiled against another version of Earshot or"
                    + " of a class that it uses (java.lang.NoSuchMethodError: 'dev.earshot.specs.StateClaim"
                    + " dev.earshot.specs.Consensus.agreement(dev.earshot.specs.Condition, dev.earshot.specs.Term)'); compile it again";

    @TempDir
    Path folder;

    @Test
    void the_command_line_says_to_compile_a_protocol_again() {
        CommandResult ran = CommandResult.in(folder, "verify", "tutorial.MajorityVote", "--classpath", CLASSES);

        assertThat(ran.err()).isEqualTo("error: " + MESSAGE + "\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void junit_says_the_same() throws Exception {
        try (URLClassLoader loader = FrozenRelease.loader(CLASSES)) {
            Class<?> type = loader.loadClass("tutorial.MajorityVote");

            assertThatThrownBy(() -> Earshot.obligations(type))
                    .isInstanceOf(ProtocolException.class)
                    .hasMessage(MESSAGE);
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "verify copied.FloodMin",
        "verify Left",
        "sample stale.Left --n 3",
        "simulate LastVoting --n 3 --timeout class:stale.InConstructor",
        "simulate LastVoting --n 3 --timeout class:stale.InForProcess",
        "simulate LastVoting --n 3 --timeout class:stale.InRound",
        "run LastVoting --n 3 --timeout class:stale.InRound",
        "experiment --set protocol=LastVoting --set repetitions=1 --set timeout=class:stale.InRound"
    })
    void so_it_does_wherever_a_class_file_fails_to_link(String command) throws IOException {
        // beside its sources, the jar would be refused as outdated
        Path jar = Files.copy(CLASSES, folder.resolve("classes.jar"));

        CommandResult ran = CommandResult.in(folder, (Object[])
                (command + " --classpath=" + jar).split(" ", command.split(" ").length + 1));

        assertThat(ran.err()).contains("compile it again").doesNotContain("--classpath, too");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void the_search_of_the_plugin_gives_the_same_advice() throws IOException {
        try (URLClassLoader loader = FrozenRelease.loader(CLASSES)) {
            assertThat(ProtocolScanner.in(List.of(CLASSES), loader, "stale.Left"::equals))
                    .singleElement()
                    .asString()
                    .contains("UNLOADABLE", "compile it again");
        }
    }

    @Tag("medium")
    @Test
    void a_class_that_is_missing_is_to_be_put_on_the_class_path() throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes/tutorial"));
        Files.copy(
                FrozenRelease.FIRST.compiled().resolve("tutorial/MajorityVote.class"),
                classes.resolve("MajorityVote.class"));

        CommandResult ran = CommandResult.in(folder, "verify", "tutorial.MajorityVote", "--classpath", "classes");

        assertThat(ran.err()).contains("--classpath").doesNotContain("compile it again");
        assertThat(ran.exit()).isEqualTo(3);
    }
}
