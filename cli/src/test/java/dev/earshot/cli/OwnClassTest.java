package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.protocols.Catalog;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassOrigin;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A name means the user's class, even if the catalogue has one like it. */
class OwnClassTest {
    private static final String CONSENSUS = "dev.earshot.protocols.consensus";

    /** Under a name of the catalogue, and with next to nothing to verify. */
    private static final String IDLE = """
            package dev.you;
            import dev.earshot.specs.*;
            import java.util.*;
            public final class BenOr extends RoundProcess<Boolean, Boolean> {
                protected void init(Boolean input) {}
                protected List<Round<?>> rounds() { return List.of(new Only()); }
                protected Optional<Boolean> output() { return Optional.of(true); }
                final class Only extends Round<Boolean> {
                    public void send(Outbox<Boolean> out) {}
                    public void update(Mailbox<Boolean> in) {}
                }
                static final class Claims implements Specification<BenOr> {
                    public void specify(Spec<BenOr> spec) { spec.property("agreement", Consensus.agreement()); }
                }
            }
            """;

    @TempDir
    static Path folder;

    @BeforeAll
    static void compile() throws IOException {
        String hasty = source("OneThirdRule").replace("if (3 * in.countOf(x) > 2 * n())", "if (in.countOf(x) > 0)");
        hasty = hasty.replace("if (3 * in.size() <= 2 * n())", "if (in.isEmpty())");
        Javac.compiled(folder.resolve("copy"), CONSENSUS + ".OneThirdRule", hasty);
        String paxos = hasty.replace("OneThirdRule", "Paxos");
        Javac.compiled(folder.resolve("you"), "dev.you.Paxos", paxos.replace(CONSENSUS + ";", "dev.you;"));
        Javac.compiled(folder.resolve("you"), "dev.you.BenOr", IDLE);
        Javac.compiled(folder.resolve("unnamed"), "Paxos", paxos.replace("package " + CONSENSUS + ";", ""));
        Javac.compiled(folder.resolve("other"), "dev.other.Paxos", paxos.replace(CONSENSUS + ";", "dev.other;"));
        Javac.compiled(
                folder.resolve("base"),
                CONSENSUS + ".Ate",
                source("Ate").replace("if (in.countOf(most) > E)", "if (in.countOf(most) > 0)"));
        for (String name : new String[] {"copy", "you"}) {
            String jar = folder.resolve(name + ".jar").toString();
            String classes = folder.resolve(name + "/classes").toString();
            assertThat(ToolProvider.findFirst("jar")
                            .orElseThrow()
                            .run(System.out, System.err, "cf", jar, "-C", classes, "."))
                    .isZero();
        }
    }

    private static String source(String name) throws IOException {
        return Files.readString(Repository.root()
                .resolve("protocols/src/main/java/" + CONSENSUS.replace('.', '/') + "/" + name + ".java"));
    }

    private static Ran earshot(String line) {
        return Ran.in(folder, line.split(" "));
    }

    private static String earshotsOwn() {
        return ClassOrigin.location(Catalog.class).orElseThrow()
                + File.pathSeparator
                + ClassOrigin.location(RoundProcess.class).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "OneThirdRule, copy/classes",
        "onethirdrule, copy.jar",
        "dev.earshot.protocols.consensus.OneThirdRule, copy/classes",
        "dev.earshot.protocols.consensus.OneThirdRule, copy.jar",
        "Paxos, you/classes",
        "paxos, you.jar",
        "Paxos, unnamed/classes"
    })
    void the_users_class_wins_and_is_named_as_the_origin(String name, String path) {
        Ran ran = earshot("explore " + name + " --n 2 --classpath " + path);

        assertThat(ran.exit()).as(ran.both()).isEqualTo(1);
        assertThat(ran.out().lines().findFirst().orElseThrow()).endsWith(" from " + path);
    }

    @Tag("medium")
    @Test
    void a_copy_is_refuted_and_its_run_is_replayed_on_the_copy() {
        Ran verified = earshot("verify OneThirdRule --classpath copy.jar --quick --cases 5 --claim agreement");
        String replay = "replay target/earshot/verify-OneThirdRule-agreement.itf.json";

        assertThat(verified.exit()).as(verified.both()).isEqualTo(1);
        assertThat(verified.out()).contains(" from copy.jar\n");
        assertThat(earshot(replay + " --classpath copy.jar").out()).contains("same=true", " from copy.jar\n");
        assertThat(earshot(replay).out()).contains("same=false", " from the catalogue\n");
    }

    @Test
    void an_edited_base_class_changes_the_catalogues_subclass_and_takes_its_defaults_away() {
        Ran ran = earshot("explore AlteredAte --n 2 -P T=1 -P E=1 -P alpha=0 --classpath base/classes");

        assertThat(ran.exit()).as(ran.both()).isEqualTo(1);
        assertThat(ran.out()).contains(" from the catalogue, with Ate from base/classes\n");
        assertThat(earshot("explore AlteredAte --n 2 --classpath base/classes").err())
                .startsWith("error: parameter T of AlteredAte has no value");
    }

    @Test
    void classes_of_the_catalogue_that_the_path_does_not_change_keep_their_defaults() {
        for (String path : new String[] {"classes", earshotsOwn()}) {
            // further up, the name may also mean the edited source
            Ran ran = Ran.in(folder.resolve("copy"), "explore", "Ate", "--n", "2", "--classpath", path);

            assertThat(ran.exit()).as(ran.both()).isZero();
            assertThat(ran.out()).contains(" from the catalogue\n");
        }
    }

    @Test
    void earshots_own_classes_on_the_path_do_not_hide_a_users_class_of_that_name() {
        Ran ran = Ran.in(
                folder, "explore", "Paxos", "--n", "2", "--classpath", earshotsOwn() + File.pathSeparator + "you.jar");

        assertThat(ran.out()).contains(" from you.jar\n");
    }

    @Test
    void a_simple_name_is_found_through_the_manifest_of_a_jar() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "missing.jar app.jar you.jar");
        new JarOutputStream(Files.newOutputStream(folder.resolve("app.jar")), manifest).close();

        assertThat(earshot("explore Paxos --n 2 --classpath app.jar").out())
                .contains(" from " + folder.resolve("you.jar") + "\n");
    }

    @Test
    void a_simple_name_of_two_classes_is_refused() {
        String path = "you.jar" + File.pathSeparator + "other/classes";

        assertThat(earshot("verify Paxos --classpath " + path).err())
                .isEqualTo("error: 'Paxos' is the name of 2 classes on --classpath " + path
                        + "; give one of their full names: dev.other.Paxos, dev.you.Paxos\n");
    }

    @Test
    void a_class_of_that_name_which_cannot_be_loaded_is_not_passed_over() {
        Ran ran = earshot("verify Paxos --classpath you");

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err())
                .startsWith(
                        "error: --classpath names 'you', but the package of dev.you.Paxos begins in another folder; give --classpath you/classes\n");
    }

    @Test
    void an_edited_class_of_the_model_is_refused() throws IOException {
        Javac.compiled(
                folder.resolve("model"),
                "dev.earshot.specs.DecidingProcess",
                "package dev.earshot.specs; public abstract class DecidingProcess<I, O> extends RoundProcess<I, O> {}");

        Ran ran = earshot("verify Paxos --classpath you.jar" + File.pathSeparator + "model/classes");

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err()).contains("model/classes has a copy of dev.earshot.specs.DecidingProcess");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "show Paxos",
                "sample Paxos --n 3 --rounds 20",
                "simulate Paxos --n 3",
                "explore Paxos --n 2",
                "verify BenOr --quick --cases 5 --claim agreement"
            })
    void answers_as_data_name_the_origin(String command) throws IOException {
        Ran ran = earshot(command + " --classpath you.jar --format json");

        assertThat(new ObjectMapper().readTree(ran.out()).findValuesAsText("origin"))
                .containsExactly("you.jar");
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"junit, name=\"origin\" value=\"you.jar\"", "html, </code> from you.jar"})
    void every_format_names_the_origin(String format, String expected) {
        Ran ran = earshot("verify BenOr --quick --cases 5 --claim agreement --classpath you.jar --format " + format);

        assertThat(ran.out()).contains(expected);
    }

    @Tag("medium")
    @Test
    void an_experiment_runs_the_users_class() throws IOException {
        Ran ran = earshot(
                "experiment --set protocol=Paxos --set n=3 --set repetitions=2 --classpath you.jar --out study");

        assertThat(ran.out()).containsPattern("  Paxos: classes \\w+ from you.jar\n");
        assertThat(new ObjectMapper()
                        .readTree(folder.resolve("study/summary.json").toFile())
                        .findValuesAsText("origin of dev.you.Paxos"))
                .containsExactly("you.jar");
    }

    @Test
    @Tag("heavy")
    void child_processes_run_the_copy() {
        Ran ran = earshot("experiment --set protocol=OneThirdRule --set n=2 --set repetitions=1 --set engine=processes"
                + " --classpath copy.jar --out children");

        // a child that loaded another class would refuse the experiment's hash
        assertThat(ran.out()).as(ran.both()).contains("RESULT runs=1 ");
    }
}
