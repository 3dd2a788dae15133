package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.assertRefused;
import static dev.earshot.cli.StillSource.sample;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Scenario;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.junit.Earshot;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What checks claims refuses an algorithm that drops some; what deploys it, or opens its stored runs, does not. */
@Tag("medium")
class UncheckedClaimsTest {
    private static final String REFUSAL = "some claims of Heir would not be checked: own.Still.Claims.specify"
            + " (Still.java:23) has stated nothing; in own.Heir.Own, either call it, as in"
            + " spec.include(own.Still.class), or leave it out with spec.leaveOut(\"own.Still.Claims.specify\")";

    /** It breaks the claim of its superclass, and states a true one. */
    private static final String HEIR = """
            package own;
            import dev.earshot.specs.*;
            public class Heir extends Still {
                protected void init(Boolean input) { x = 2; }
                static class Own implements Specification<Heir> {
                    public void specify(Spec<Heir> spec) {
                        /*MORE*/ spec.invariant("x is positive", g -> g.forAll(p -> p.x > 0));
                    }
                }
            }
            """;

    private static final String AUDIT = """
            package far;
            import dev.earshot.specs.*;
            class Audit { static void more(Spec<own.Still> s) { s.property("no", g -> false); } /*MORE*/ }
            """;

    private static final String OFFER = "spec.leaveOut(\"far.Audit.more\")";

    @TempDir
    Path folder;

    private Path write(String file, String text) throws IOException {
        return StillSource.write(folder.resolve(file), text);
    }

    private Path writeStill() throws IOException {
        return write("own/Still.java", StillSource.text("Still", "1"));
    }

    private void compile(Path... sources) {
        for (Path source : sources) {
            List<String> arguments = List.of(
                    "-g",
                    "-sourcepath",
                    folder.toString(),
                    "-d",
                    folder.resolve("classes").toString(),
                    source.toString());
            assertThat(Javac.run(arguments)).isEmpty();
        }
    }

    private void compileHeir(String statement) throws IOException {
        compile(writeStill(), write("own/Heir.java", HEIR.replace("/*MORE*/", statement)));
    }

    private Ran earshot(String line) {
        return Ran.onToy(folder, (line + " --classpath classes").split(" "));
    }

    private void jar(String name, String packageName) {
        String[] arguments = {
            "cf",
            folder.resolve(name).toString(),
            "-C",
            folder.resolve("classes").toString(),
            packageName
        };
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "verify Heir",
                "verify Heir --claim definedness",
                "infer Heir",
                "explain Heir",
                "thresholds Heir",
                "explore Heir --n 2",
                "sample Heir --n 2",
                "simulate Heir --n 2",
                "simulate Heir --n 2 --runs 2 --out study --shard 0/1",
                "run Heir --n 2",
                "experiment --set experiment=x --set protocol=Heir --set n=2"
            })
    void each_command_that_checks_claims_refuses_a_subclass_that_drops_the_inherited_ones(String command)
            throws IOException {
        compileHeir("");

        assertRefused(REFUSAL, earshot(command));
    }

    @Test
    void so_does_the_workbench() throws IOException {
        compileHeir("");

        Ran ran = earshot("ui Heir");

        assertThat(ran.err()).contains(REFUSAL);
        assertExit(3, ran);
    }

    @Test
    void so_do_junit_and_the_library_but_a_program_can_load_and_run_it() throws Exception {
        compileHeir("");
        URL[] places = {folder.resolve("classes").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(places, getClass().getClassLoader())) {
            Class<?> type = loader.loadClass("own.Heir");
            Protocol<?> protocol = Protocol.of(type, Map.of());

            assertThat(Lockstep.start(protocol, List.of(true, true)).n()).isEqualTo(2);
            for (ThrowingCallable check : List.<ThrowingCallable>of(
                    () -> Earshot.obligations(type),
                    () -> new Verifier().verify(protocol),
                    () -> new Verifier().verify(protocol.fixed()),
                    () -> Explorer.explore(protocol, ExplorationOptions.of(2)),
                    () -> Sampler.of(protocol, 2).sample(),
                    () -> Scenario.of(protocol))) {
                assertThatThrownBy(check).isInstanceOf(ProtocolException.class).hasMessage(REFUSAL);
            }
            Protocol<?> given = protocol.withClaims(spec -> spec.property("yes", g -> true));
            assertThat(Sampler.of(given, 2).runs(1).sample().failure()).isEmpty();
        }
    }

    @Test
    void the_first_way_of_the_error_gets_the_inherited_claim_refuted() throws IOException {
        compileHeir("spec.include(own.Still.class);");

        Ran ran = earshot("verify Heir");

        assertThat(ran.out()).contains("REFUTED  Heir.x is 1");
        assertExit(1, ran);
    }

    @Test
    void so_it_does_for_claims_of_the_catalogue_that_are_not_public() throws IOException {
        String variant = """
                import dev.earshot.specs.*;
                public class Variant extends dev.earshot.protocols.consensus.Ate<Integer> {
                    public Variant(int t, int e) { super(t, e); }
                    static class Own implements Specification<Variant> {
                        public void specify(Spec<Variant> spec) { /*MORE*/ spec.property("yes", g -> true); }
                    }
                }
                """;
        String statement = "spec.include(dev.earshot.protocols.consensus.Ate.class)";
        write("Variant.java", variant);
        assertThat(sample(folder, "Variant.java", "-P", "T=1", "-P", "E=1").err())
                .contains(statement);

        write("Variant.java", variant.replace("/*MORE*/", statement + ";"));

        assertThat(sample(folder, "Variant.java", "-P", "T=1", "-P", "E=1").out())
                .containsPattern("held +agreement");
    }

    @Test
    void a_class_without_a_specification_cannot_be_included() throws IOException {
        compileHeir("spec.include(Object.class);");

        assertRefused(
                "include at Heir.java:7: java.lang.Object has 0 nested specifications; name a class that has one, or pass"
                        + " the specification itself",
                earshot("sample Heir --n 2"));
    }

    @Test
    void the_second_way_gets_it_listed_in_every_report() throws IOException {
        compileHeir("spec.leaveOut(Still.class);");
        String note = "left out, and not checked: own.Still.Claims.specify";

        for (String format : List.of("text", "text", "html")) {
            Ran ran = earshot("verify Heir --format " + format);

            assertThat(ran.out()).contains(note);
            assertExit(0, ran);
        }
        assertThat(new ObjectMapper()
                        .readTree(earshot("verify Heir --format json").out())
                        .at("/reports/0/leftOut"))
                .hasToString("[\"own.Still.Claims.specify\"]");
        assertThat(earshot("explore Heir --n 2").err()).contains(note);
        assertThat(earshot("simulate Heir --n 2").err()).contains(note);
    }

    @Test
    void a_name_leaves_out_no_method_that_it_only_begins() throws IOException {
        compileHeir("spec.leaveOut(\"own.Still.Claims.spec\"); spec.leaveOut(Still.Stay.class);");

        assertRefused(REFUSAL, earshot("sample Heir --n 2"));
    }

    @Test
    void a_stored_run_is_replayed_and_stored_shards_are_merged_but_neither_is_green() throws IOException {
        compile(writeStill());
        assertExit(0, earshot("simulate Still --n 2 --record run.json"));
        assertExit(0, earshot("simulate Still --n 2 --runs 2 --out study --shard 0/1"));
        compile(write("far/Audit.java", AUDIT));

        Ran replayed = earshot("replay run.json");
        Ran merged = earshot("merge study");

        assertThat(replayed.out()).contains("undecided: some claims of Still were not checked: far.Audit.more", OFFER);
        assertExit(2, replayed);
        assertThat(merged.out()).contains("the claims of Still cannot be judged", "far.Audit.more", OFFER);
        assertExit(2, merged);
        assertExit(0, earshot("show Still"));
    }

    @Test
    void claims_are_found_in_the_jar_of_the_algorithm_and_in_another_that_is_given() throws IOException {
        compile(writeStill(), write("far/Audit.java", AUDIT));
        jar("all.jar", ".");
        jar("own.jar", "own");
        jar("far.jar", "far");

        assertExit(3, sample(folder, "Still", "--classpath", "own.jar"));
        Files.delete(folder.resolve("far/Audit.java"));
        assertExit(0, sample(folder, "Still", "--classpath", "own.jar"));
        for (String path : List.of("all.jar", "own.jar" + File.pathSeparator + "far.jar")) {
            Ran ran = sample(folder, "Still", "--classpath", path);

            assertThat(ran.err()).contains(OFFER);
            assertExit(3, ran);
        }
    }

    @Test
    void and_in_a_project_by_the_name_of_the_class_or_of_its_source() throws IOException {
        write("pom.xml", "<project/>");
        Path still = write("src/main/java/own/Still.java", StillSource.text("Still", "1"));
        Path audit = write("src/main/java/far/Audit.java", AUDIT);
        String classes = folder.resolve("target/classes").toString();
        assertThat(sample(folder, "src/main/java/own/Still.java").err()).contains(OFFER);

        assertThat(Javac.run(List.of("-d", classes, still.toString(), audit.toString())))
                .isEmpty();

        assertThat(sample(folder, "Still").err()).contains(OFFER);
    }

    @Test
    void and_in_a_class_that_needs_an_absent_library() throws IOException {
        write("far/Absent.java", "package far; class Absent {}");
        compile(writeStill(), write("far/Audit.java", AUDIT.replace("/*MORE*/", "void use(Absent it) {}")));
        Files.delete(folder.resolve("classes/far/Absent.class"));
        Files.delete(folder.resolve("far/Absent.java"));
        Files.delete(folder.resolve("far/Audit.java"));

        assertThat(earshot("sample Still --n 2").err()).contains(OFFER);
    }

    @Test
    void a_nested_class_that_an_earlier_compilation_has_left_is_not_searched() throws IOException {
        compile(write(
                "own/Still.java",
                StillSource.text("Still", "1")
                        .replace("int x;", "int x; class Old { void old(Spec<Still> s) { s.forbidTelling(); } }")));
        assertExit(3, earshot("sample Still --n 2"));

        compile(writeStill());

        assertExit(0, earshot("sample Still --n 2"));
    }

    @Test
    void a_damaged_class_file_that_names_the_algorithm_is_an_error() throws IOException {
        compile(writeStill());
        write("classes/far/Audit.class", "torn own/Still");

        assertRefused(
                "far/Audit.class is damaged, so it cannot be searched for claims; compile it again, or delete it",
                earshot("sample Still --n 2"));
    }

    @Test
    void the_claims_of_a_part_count_for_its_sequence_which_may_leave_them_out() throws IOException {
        String both = """
                package own;
                import dev.earshot.specs.*;
                public class Both extends dev.earshot.specs.sequence.Sequence<Boolean, Boolean, Still, Still> {
                    public Both() { super(new Still(), 1, new Still()); }
                    /*MORE*/
                }
                """;
        writeStill();
        write("own/Both.java", both);
        assertExit(0, sample(folder, "own/Both.java"));

        write("far/Audit.java", AUDIT);
        assertThat(sample(folder, "own/Both.java").err()).contains("some claims of Both", OFFER);

        String claims = "static class Own implements Specification<Both> { public void specify(Spec<Both> spec) { ";
        write("own/Both.java", both.replace("/*MORE*/", claims + OFFER + "; } }"));
        Ran ran = Ran.onToy(folder, "verify", "own/Both.java");

        assertThat(ran.out()).containsOnlyOnce("left out, and not checked: far.Audit.more");
        assertExit(0, ran);
    }
}
