package dev.earshot.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.maven.model.Build;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.SystemStreamLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerifyMojoTest {
    private static final Path TUTORIAL = Path.of("../../docs/examples/tutorial");

    private static final String FAMILY = """
        import dev.earshot.specs.*;
        import java.util.*;

        public class Plain {
            static class Other {}

            abstract static class Base extends RoundProcess<Integer, Integer> {
                int x;

                protected void init(Integer input) {}
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                protected Optional<Integer> output() { return Optional.empty(); }

                final class Step extends Round<Integer> {
                    public void send(Outbox<Integer> out) {}
                    public void update(Mailbox<Integer> in) { x = 1; }
                }
            }

            abstract static class Claiming extends Base {
                static class Claims implements Specification<Claiming> {
                    public void specify(Spec<Claiming> spec) { spec.invariant("zero", g -> g.forAll(p -> p.x == 0)); }
                }
            }

            interface Bounded {
                class Claims implements Specification<Base> {
                    public void specify(Spec<Base> spec) { spec.invariant("below one", g -> g.forAll(p -> p.x < 1)); }
                }
            }

            private static class Heir extends Claiming {
                @Parameter("unused") final int f;

                Heir(int f) { this.f = f; }
            }

            static class Mixed extends Base implements Bounded {}

            static class Silent extends Base {}
        }
        """;

    @TempDir
    Path project;

    private final List<String> log = new ArrayList<>();

    @Test
    void the_protocols_of_a_project_are_found_and_proved() throws Exception {
        VerifyMojo mojo = mojo("TwoThirdsVote");

        mojo.execute();

        assertThat(project.resolve("out/earshot.html")).content().contains("TwoThirdsVote");
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "text,earshot.txt",
        "json,earshot.json",
        "junit,TEST-earshot.xml",
        "sarif,earshot.sarif",
        "html,earshot.html"
    })
    void each_format_reports_a_proof_and_a_refutation(String format, String file) throws Exception {
        VerifyMojo mojo = mojo("TwoThirdsVote", "MajorityVote");
        mojo.format = format;

        assertThatThrownBy(mojo::execute).hasMessageStartingWith("a claim is refuted by an executed run: MajorityVote");
        assertThat(project.resolve("out").resolve(file)).content().contains("TwoThirdsVote", "MajorityVote");
    }

    @Test
    void classes_that_maven_has_not_compiled_again_get_no_verdict() throws Exception {
        VerifyMojo mojo = mojo("TwoThirdsVote");
        Path classes = Files.move(
                mojo.classes.toPath(),
                Files.createDirectory(project.resolve("target")).resolve("classes"));
        mojo.classes = classes.toFile();
        mojo.classPath = List.of(classes.toString());
        Files.createFile(project.resolve("pom.xml"));
        Files.writeString(
                Files.createDirectories(project.resolve("src/main/java/tutorial"))
                        .resolve("TwoThirdsVote.java"),
                Files.readString(TUTORIAL.resolve("TwoThirdsVote.java")).replace("2 * n()", "n()"));
        Files.setLastModifiedTime(classes.resolve("tutorial/TwoThirdsVote.class"), FileTime.fromMillis(1000));

        assertThatThrownBy(mojo::execute)
                .hasMessage("nothing was verified: error: 'src/main/java/tutorial/TwoThirdsVote.java' has changed since"
                        + " the project was compiled, so its classes may be outdated; run mvn compile; if this message"
                        + " stays, first delete 'target/classes'");
    }

    @Test
    void claims_that_would_not_be_checked_fail_the_build() throws Exception {
        VerifyMojo mojo = compiled(
                FAMILY + "class More { static void more(Spec<Plain.Mixed> s) { s.property(\"no\", g -> false); } }");
        mojo.protocols = List.of("Plain$Mixed");

        assertThatThrownBy(mojo::execute)
                .hasMessageStartingWith(
                        "nothing was verified: error: some claims of Mixed would not be checked: More.more")
                .hasMessageEndingWith("either call it or leave it out with spec.leaveOut(\"More.more\")");
    }

    @Test
    void a_mistyped_format_or_protocol_is_named() throws Exception {
        VerifyMojo mojo = mojo();
        mojo.protocols = List.of("LastVotin");

        assertThatThrownBy(mojo::execute)
                .hasMessageStartingWith("nothing was verified: error: ")
                .hasMessageContainingAll("LastVotin'", "LastVoting");
        mojo.protocols = List.of("LastVoting");
        mojo.format = "htm";
        assertThatThrownBy(mojo::execute)
                .hasMessageStartingWith("nothing was verified: error: ")
                .hasMessageContaining("'htm'");
    }

    @Tag("medium")
    @Test
    void missing_invariants_are_inferred_unless_that_is_switched_off() throws Exception {
        VerifyMojo mojo = compiled(FAMILY.replace(
                "invariant(\"below one\", g -> g.forAll(p -> p.x < 1",
                "property(\"small\", g -> g.forAll(p -> p.x < 2"));
        mojo.protocols = List.of("Plain$Mixed");

        mojo.execute();

        assertThat(log).anyMatch(line -> line.contains(" inferred)")).contains("info: PROVED  Mixed for all n: small");
        assertThat(project.resolve("out/earshot.html"))
                .content()
                .contains("spec.invariant(", "PROVED  Mixed for all n: small");
        assertThat(project.resolve("earshot-lemmas")).doesNotExist();
        mojo.saveLemmas = true;
        mojo.execute();
        assertThat(project.resolve("earshot-lemmas")).isNotEmptyDirectory();
        mojo.saveLemmas = false;
        mojo.noInfer = true;
        assertThatThrownBy(mojo::execute).hasMessageStartingWith("a claim is not decided: Mixed.small");
    }

    @Tag("medium")
    @Test
    void a_refuted_claim_fails_the_build_and_leaves_its_run() throws Exception {
        VerifyMojo mojo = mojo("MajorityVote");
        Path unused = project.resolve("unused.jar");
        new JarOutputStream(Files.newOutputStream(unused), new Manifest()).close();
        mojo.classPath = List.of(mojo.classes.toString(), unused.toString());
        Files.createFile(project.resolve("pom.xml"));
        Path script = Files.createFile(project.resolve("earshot"));
        assertThat(script.toFile().setExecutable(true)).isTrue();

        assertThatThrownBy(mojo::execute)
                .isInstanceOf(MojoFailureException.class)
                .hasMessageStartingWith(
                        "a claim is refuted by an executed run: MajorityVote.agreement (MajorityVote.java:52) is REFUTED n=3,"
                                + " first bad assignment at MajorityVote.java:42");
        assertThat(log).hasSizeLessThan(60).last().asString().startsWith("error: FAILED  MajorityVote.agreement ");
        assertThat(log)
                .contains("error:   replay:  " + script + " replay "
                        + project.resolve("out/verify-MajorityVote-agreement.itf.json") + " --classpath "
                        + project.resolve("classes"));
        assertThat(project.resolve("out/verify-MajorityVote-agreement.itf.json"))
                .isNotEmptyFile();
    }

    @Tag("medium")
    @Test
    void code_that_cannot_be_read_fails_the_build_with_its_line() throws Exception {
        String harmless = Files.readString(TUTORIAL.resolve("Unreadable.java"))
                .replace("p.sum >= 0", "p.n() > 0")
                .replace("Unreadable", "Plain");

        assertThatThrownBy(compiled(harmless)::execute)
                .isInstanceOf(MojoExecutionException.class)
                .hasMessageStartingWith("Plain cannot be read: Plain.java:");
    }

    @Tag("medium")
    @Test
    void code_that_cannot_be_read_is_still_refuted_by_a_run() throws Exception {
        assertThatThrownBy(mojo("Unreadable")::execute)
                .isInstanceOf(MojoFailureException.class)
                .hasMessageStartingWith("a claim is refuted by an executed run: Unreadable");
    }

    @Tag("medium")
    @Test
    void a_round_that_closes_too_early_is_a_warning_and_fails_nothing() throws Exception {
        compiled("""
            import dev.earshot.specs.*;
            import dev.earshot.specs.heardof.PerRound;
            import java.util.*;

            public class Plain extends DecidingProcess<Boolean, Boolean> {
                protected void init(Boolean input) {}
                protected List<Round<?>> rounds() { return List.of(new Greet()); }

                final class Greet extends Round<Boolean> {
                    public void send(Outbox<Boolean> out) { out.broadcast(true); }
                    public boolean enough(Mailbox<Boolean> in) { return !in.isEmpty(); }
                    public void update(Mailbox<Boolean> in) { if (in.isMajority()) decide(true); }
                }

                static class Claims implements Specification<Plain> {
                    public void specify(Spec<Plain> spec) {
                        spec.termination("all decide").when(PerRound.majority()).then("done", Consensus.allDecided());
                    }
                }
            }
            """).execute();

        assertThat(log)
                .contains(
                        "info:     progress: they tolerate fewer than n/2 crashes",
                        "info: PROVED  Plain for all n: \"all decide\" in its good rounds")
                .anyMatch(line -> line.startsWith("warn: warning: Plain.java:11: enough() of round Greet can close"));
    }

    @Test
    void a_module_without_protocols_is_skipped() throws Exception {
        compiled("public class Plain {}").execute();

        assertThat(log)
                .containsExactly("info: skipped: there is no algorithm with claims in " + project.resolve("classes"));
    }

    @Test
    void a_parent_is_skipped_even_if_it_names_the_protocols_of_its_modules() throws Exception {
        VerifyMojo mojo = mojo();
        mojo.model.setPackaging("pom");
        mojo.model.addModule("child");
        mojo.protocols = List.of("child.Vote");

        mojo.execute();

        assertThat(log).containsExactly("info: skipped: a module with packaging pom has no classes");
    }

    @Tag("medium")
    @Test
    void inherited_claims_are_verified_and_what_is_left_out_is_named() throws Exception {
        VerifyMojo mojo = compiled(FAMILY);

        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);

        assertThat(project.resolve("out"))
                .isDirectoryContaining("glob:**/verify-Heir-zero.itf.json")
                .isDirectoryContaining("glob:**/verify-Mixed-below-one.itf.json");
        assertThat(log)
                .anyMatch(line -> line.startsWith("info: RESULT ") && line.contains(" protocols=3 "))
                .contains("error: FAILED  Silent has no claims")
                .filteredOn(line -> line.contains(" is left out"))
                .containsExactly(
                        "info: Plain$Base is left out: it is abstract",
                        "info: Plain$Claiming is left out: it is abstract");
    }

    @Test
    void an_anonymous_algorithm_fails_the_build() throws Exception {
        VerifyMojo mojo = compiled(FAMILY.replace("static class Other {}", "Object other = new Claiming() {};"));

        assertThatThrownBy(mojo::execute)
                .hasMessage("nothing was verified: no proof can cover Plain$1, since it is an anonymous, local or inner"
                        + " class, which only the code around it can construct; make it a static class with a name, or name"
                        + " the others in <protocols>");
    }

    @Test
    void a_protocol_for_a_newer_java_fails_the_build_and_other_such_classes_do_not() throws Exception {
        VerifyMojo mojo = compiled(FAMILY);
        for (String name : List.of("Plain$Heir", "Plain$Other")) {
            Path file = project.resolve("classes/" + name + ".class");
            byte[] bytes = Files.readAllBytes(file);
            bytes[7] = 127;
            Files.write(file, bytes);
        }
        Plugin toolchains = new Plugin();
        toolchains.setArtifactId("maven-toolchains-plugin");
        mojo.model.setBuild(new Build());
        mojo.model.getBuild().addPlugin(toolchains);

        assertThatThrownBy(mojo::execute)
                .isInstanceOf(MojoExecutionException.class)
                .hasMessageContaining("Plain$Heir may be an algorithm, but it cannot be loaded")
                .hasMessageNotContaining("Plain$Other");
        assertThat(log).anyMatch(line -> line.startsWith("warn: Earshot cannot follow Maven's toolchain"));
    }

    @Tag("medium")
    @Test
    void a_public_constructor_without_a_proof_is_a_warning_and_fails_where_that_is_required() throws Exception {
        VerifyMojo mojo = compiled("""
            import dev.earshot.specs.*;
            import java.util.*;

            public class Plain extends DecidingProcess<Boolean, Boolean> {
                public Plain() {}
                public Plain(boolean eager) {}
                @UnprovedConstructor("a draft") public Plain(String mode) {}

                protected void init(Boolean input) {}
                protected List<Round<?>> rounds() { return List.of(new Step()); }

                final class Step extends Round<Boolean> {
                    public void send(Outbox<Boolean> out) {}
                    public void update(Mailbox<Boolean> in) {}
                }

                static class Claims implements Specification<Plain> {
                    public void specify(Spec<Plain> spec) { spec.invariant("idle", g -> g.forAll(p -> !p.decided())); }
                }
            }
            """);
        String message = "no proof covers the public constructor Plain(boolean): ";

        mojo.execute();
        mojo.requireProvedConstructors = true;

        assertThat(log).anyMatch(line -> line.startsWith("warn: " + message));
        assertThatThrownBy(mojo::execute)
                .isInstanceOf(MojoFailureException.class)
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("Plain(String)");
        assertThat(project.resolve("out/earshot.html")).doesNotExist();
    }

    @Test
    void a_module_without_protocols_fails_where_that_is_asked_for() throws Exception {
        VerifyMojo mojo = mojo();
        mojo.failIfNoProtocols = true;

        assertThatThrownBy(mojo::execute)
                .isInstanceOf(MojoExecutionException.class)
                .hasMessageContaining("no class there extends RoundProcess");
    }

    @Test
    void a_build_that_verifies_nothing_leaves_no_earlier_report() throws Exception {
        VerifyMojo mojo = mojo();
        mojo.failIfNoProtocols = true;
        Path out = Files.createDirectories(project.resolve("out"));
        Files.writeString(out.resolve("earshot.html"), "<title>All is proved · Earshot</title>");
        Files.writeString(out.resolve("notes.html"), "mine");

        assertThatThrownBy(mojo::execute).hasMessageStartingWith("there is no algorithm in");

        assertThat(out.toFile().list()).containsExactly("notes.html");
    }

    @Test
    void a_name_that_nothing_has_is_no_success() throws Exception {
        VerifyMojo mojo = mojo("TwoThirdsVote");
        mojo.protocols = List.of("tutorial.TwoThirdVote");

        assertThatThrownBy(mojo::execute)
                .isInstanceOf(MojoExecutionException.class)
                .hasMessageContaining("tutorial.TwoThirdVote");
    }

    @Test
    void nothing_is_done_where_it_is_to_be_skipped() throws Exception {
        VerifyMojo mojo = mojo("MajorityVote");
        mojo.skip = true;

        mojo.execute();

        assertThat(project.resolve("out")).doesNotExist();
    }

    /** The goal in a project with these protocols of the tutorial. */
    private VerifyMojo mojo(String... protocols) throws IOException {
        return mojo(Stream.of(protocols)
                .map(name -> TUTORIAL.resolve(name + ".java"))
                .toList());
    }

    /** The goal in a project with one class, called {@code Plain}. */
    private VerifyMojo compiled(String source) throws IOException {
        return mojo(List.of(Files.writeString(project.resolve("Plain.java"), source)));
    }

    private VerifyMojo mojo(List<Path> sources) throws IOException {
        Path classes = Files.createDirectories(project.resolve("classes"));
        if (!sources.isEmpty()) {
            List<String> arguments = new ArrayList<>(
                    List.of("-proc:none", "-cp", System.getProperty("java.class.path"), "-d", classes.toString()));
            sources.forEach(source -> arguments.add(source.toString()));
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                    .isZero();
        }
        VerifyMojo mojo = new VerifyMojo();
        mojo.setLog(new SystemStreamLog() {
            @Override
            public void info(CharSequence line) {
                log.add("info: " + line);
            }

            @Override
            public void warn(CharSequence line) {
                log.add("warn: " + line);
            }

            @Override
            public void error(CharSequence line) {
                log.add("error: " + line);
            }
        });
        mojo.format = "html";
        mojo.out = project.resolve("out").toFile();
        mojo.directory = project.toFile();
        mojo.classes = classes.toFile();
        mojo.classPath = List.of(classes.toString());
        return mojo;
    }
}
