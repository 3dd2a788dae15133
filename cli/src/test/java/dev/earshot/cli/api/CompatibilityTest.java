package dev.earshot.cli.api;

import static japicmp.model.JApiCompatibilityChangeType.CLASS_NOW_ABSTRACT;
import static japicmp.model.JApiCompatibilityChangeType.CLASS_REMOVED;
import static japicmp.model.JApiCompatibilityChangeType.METHOD_REMOVED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.PreviousJar;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each break of the API since the previous release is deliberate, and has an upgrade step: docs/reference/api.md. */
class CompatibilityTest {
    private static final Path LIST = MainSourceFile.ROOT.resolve("cli/src/test/api/breaks.txt");

    private static final List<ApiBreak> BREAKS = List.of(
            new ApiBreak("a.Gone", "", CLASS_REMOVED),
            new ApiBreak("a.Gone$Nested", "", CLASS_REMOVED),
            new ApiBreak("a.GoneToo", "", CLASS_REMOVED),
            new ApiBreak("a.Kept", "", CLASS_NOW_ABSTRACT),
            new ApiBreak("a.Kept", "run()", METHOD_REMOVED),
            new ApiBreak("a.Kept", "run(int)", METHOD_REMOVED),
            new ApiBreak("a.Kept", "runAll()", METHOD_REMOVED),
            new ApiBreak("a.sub.Gone", "", CLASS_REMOVED));

    @TempDir
    Path folder;

    @Tag("medium")
    @Test
    void the_breaks_since_the_previous_release_are_the_listed_ones() {
        ApiClasses previous = ApiClasses.beside(PreviousJar.require());

        List<ApiBreak> breaks = ApiBreak.between(previous, ApiTest.API);

        assertThat(previous.types()).contains("dev/earshot/specs/Spec", "dev/earshot/log/LogHost$Builder");
        assertThat(DeliberateBreaks.parse(MainSourceFile.read(LIST)).problems(breaks))
                .as("the comparison with %s", LIST)
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void each_planted_break_is_found_and_no_harmless_change() throws IOException {
        ApiClasses before = module("before", "exports a; exports b; exports c to java.sql;", """
                public static class Deleted { public void run() {} }
                public static class Marked {}
                public static class Closed {}
                public static class Members {
                    public int field;
                    public Members(int n) {}
                    public void deleted(int n, String text) {}
                    public void marked() {}
                    protected void hook() {}
                    public int result() { return 0; }
                    public java.util.List<String> elements() { return null; }
                    public void takes(java.util.List<String> elements) {}
                    public void fails() {}
                }
                public interface Implemented {}
                public static class Task implements Cloneable {}
                public enum Kind { KEPT, DELETED }
                public record Pair(int first) {}
                static class Base { public void inherited() {} }
                public static class Heir extends Base {}

                @Internal public static class Engine { public static class Part {} }
                static class OldBase { public void inherited() {} }
                public static class Harmless extends OldBase { @Internal public void step() {} void own() {} }
                public interface Grown {}
                public enum Longer { FIRST }
                """);
        ApiClasses after = module("after", "exports a; exports b to java.sql;", """
                @Internal public static class Marked {}
                public static final class Closed {}
                public static class Members {
                    public Members(long n) {}
                    @Internal public void marked() {}
                    public long result() { return 0; }
                    public java.util.List<Integer> elements() { return null; }
                    public void takes(java.util.List<Integer> elements) {}
                    public void fails() throws java.io.IOException {}
                }
                public interface Implemented { void added(); }
                public static class Task {}
                public enum Kind { KEPT }
                public record Pair(int first, int second) {}
                static class Base {}
                public static class Heir extends Base {}

                static class NewBase { public void inherited() {} }
                public static class Harmless extends NewBase { public void added() {} }
                public interface Grown { default void added() {} }
                public enum Longer { FIRST, SECOND }
                public interface Added { void run(); }
                """);

        assertThat(ApiBreak.between(before, after))
                .map(ApiBreak::toString)
                .containsExactly(
                        "a.T$Closed: CLASS_NOW_NOT_EXTENDABLE",
                        "a.T$Deleted: CLASS_REMOVED",
                        "a.T$Heir#inherited(): METHOD_REMOVED",
                        "a.T$Implemented#added(): METHOD_ADDED_TO_INTERFACE",
                        "a.T$Kind#DELETED: FIELD_REMOVED",
                        "a.T$Marked: CLASS_REMOVED",
                        "a.T$Members#deleted(int,String): METHOD_REMOVED",
                        "a.T$Members#elements(): METHOD_RETURN_TYPE_GENERICS_CHANGED",
                        "a.T$Members#fails(): METHOD_NOW_THROWS_CHECKED_EXCEPTION",
                        "a.T$Members#field: FIELD_REMOVED",
                        "a.T$Members#hook(): METHOD_REMOVED",
                        "a.T$Members#marked(): METHOD_REMOVED",
                        "a.T$Members#new(int): CONSTRUCTOR_REMOVED",
                        "a.T$Members#result(): METHOD_RETURN_TYPE_CHANGED",
                        "a.T$Members#takes(List): METHOD_PARAMETER_GENERICS_CHANGED",
                        "a.T$Pair#new(int): CONSTRUCTOR_REMOVED",
                        "a.T$Task: INTERFACE_REMOVED",
                        "b.T: CLASS_REMOVED");
    }

    @Test
    void a_package_covers_only_the_types_that_have_left_it() {
        assertThat(coveredBy("a")).containsExactly("a.Gone", "a.Gone$Nested", "a.GoneToo");
    }

    @Test
    void a_type_covers_its_removed_nested_types_and_none_of_its_members() {
        assertThat(coveredBy("a.Gone")).containsExactly("a.Gone", "a.Gone$Nested");
        assertThat(coveredBy("a.Kept")).containsExactly("a.Kept");
    }

    @Test
    void a_method_covers_its_overloads_unless_it_has_parameters() {
        assertThat(coveredBy("a.Kept#run")).containsExactly("a.Kept#run()", "a.Kept#run(int)");
        assertThat(coveredBy("a.Kept#run(int)")).containsExactly("a.Kept#run(int)");
    }

    @Test
    void an_unlisted_break_an_entry_without_a_step_and_an_entry_without_a_break_are_refused() {
        DeliberateBreaks listed = DeliberateBreaks.parse("""
                # a comment

                a             Use Kept.
                a.Kept        Extend it.
                a.Kept#run
                a.Kept#stop   Call close.
                a.sub.Gone    Use Kept.
                """);

        assertThat(listed.problems(BREAKS))
                .containsExactly(
                        "a.Kept#runAll(): METHOD_REMOVED is not listed; undo it, or list it with its upgrade step",
                        "a.Kept#run has no upgrade step; add it after the name",
                        "a.Kept#stop matches no break; correct it or delete it");
    }

    private static List<String> coveredBy(String name) {
        return BREAKS.stream()
                .filter(new DeliberateBreaks.Entry(name, "a step")::covers)
                .map(ApiBreak::name)
                .toList();
    }

    /** Compiles a module with a class {@code T} in each of the packages a, b and c. That of a has the given body. */
    private ApiClasses module(String name, String exports, String body) throws IOException {
        Path classes = folder.resolve(name).resolve("classes");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
        Map<String, String> sources = Map.of(
                "module-info.java", "module planted { " + exports + " }",
                "a/T.java", "package a; import dev.earshot.specs.api.Internal; public class T {" + body + "}",
                "b/T.java", "package b; public class T {}",
                "c/T.java", "package c; public class T {}",
                "dev/earshot/specs/api/Internal.java", "package dev.earshot.specs.api; public @interface Internal {}");
        for (Map.Entry<String, String> source : sources.entrySet()) {
            Path file = folder.resolve(name).resolve(source.getKey());
            Files.createDirectories(file.getParent());
            arguments.add(Files.writeString(file, source.getValue()).toString());
        }
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exit = ToolProvider.getSystemJavaCompiler().run(null, said, said, arguments.toArray(String[]::new));
        assertThat(exit).as(said.toString(UTF_8)).isZero();
        return new ApiClasses(List.of(classes), List.of(classes));
    }
}
