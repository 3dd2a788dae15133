package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.sample;
import static dev.earshot.cli.StillSource.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files beside a source are compiled with it, although it does not use them. */
class SiblingSourcesTest {
    private static final String HEAD = "package own; import dev.earshot.specs.*;\n";
    private static final String FALSE = " s.property(\"no\", g -> false); ";
    private static final String BODY = " { public void specify(Spec<Still> s) { s.property(\"no\", g -> false); } }";
    private static final String UNUSED = "spec.leaveOut(\"own.More";

    private static final String SPECIFY = " void specify(Spec<P> s) { s.property(\"no\", g -> false); } ";
    private static final String GENERIC = " implements Specification<P> { public" + SPECIFY + "}";

    @TempDir
    Path folder;

    private void write(String file, String text) throws IOException {
        StillSource.write(folder.resolve(file), text);
    }

    private void assertRefused(String reason, String file) {
        Ran ran = sample(folder, file);

        assertThat(ran.err()).contains(reason);
        assertExit(3, ran);
    }

    @Test
    void claims_that_are_added_after_a_cached_compilation_are_found_whatever_their_comment_says() throws IOException {
        write("Still.java", text("Still", "1"));
        assertExit(0, sample(folder, "Still.java"));

        write(
                "More.java",
                HEAD + "/** Claims of the class Still. */ class More implements Specification<Still>" + BODY);

        assertRefused(UNUSED, "Still.java");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                HEAD + "class More implements dev.earshot.specs.Specification</* of */ own.Still>" + BODY,
                HEAD + "class More implements Specification<@A Still> { public void specify(Spec<@A Still> s) {" + FALSE
                        + "} }"
                        + " @java.lang.annotation.Target(java.lang.annotation.ElementType.TYPE_USE) @interface A {}",
                HEAD + "class More implements Specification<\\u0053till> { public void specify(Spec<St\\u0069ll> s) {"
                        + FALSE + "} }",
                HEAD + "class More<P extends Still> implements Specification<P> { public void specify(Spec<P> s) {"
                        + FALSE + "} }",
                HEAD + "class More" + BODY,
                HEAD + "class More implements Specification<Still> { public void specify(Spec<own.Still> s) {" + FALSE
                        + "}" + " static class Still {} }",
                "// \\u000a p\\u0061ckage /* ; */ own /* ; */; import dev.earshot.specs.*;"
                        + " class More implements Specification<Still>" + BODY
            })
    void claims_are_found_however_they_are_spelled(String more) throws IOException {
        write("Still.java", text("Still", "1"));
        write("More.java", more);

        assertRefused(UNUSED, "Still.java");
    }

    @Tag("medium")
    @Test
    void so_are_those_that_a_class_inherits_from_a_generic_specification() throws IOException {
        write("Still.java", text("Still", "1"));
        write("Base.java", HEAD + "abstract class Base<P>" + GENERIC);
        assertExit(0, sample(folder, "Still.java"));

        write("More.java", "package own; class More extends Base<Still> {}");

        assertRefused(UNUSED, "Still.java");
    }

    /** The last declaration is that of More; each of the others is in a file that is not named like it. */
    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "abstract class Base<V, P>" + GENERIC + "|class More extends Base<Integer, Still> {}",
                "interface Base<P> extends Specification<P> { default" + SPECIFY + "}"
                        + "|class More implements Base<Still> {}",
                "abstract class Base<P>" + GENERIC
                        + "|abstract class Mid extends Base<Still> {}|class More extends Mid {}",
                "abstract class Base<P>" + GENERIC + " class More extends Base<Still> {}",
                "class Kit { abstract static class Base<P>" + GENERIC + " }"
                        + "|abstract class Mid<P, V> extends Kit.Base<V> {}|class More extends Mid<Integer, Still> {}",
                "class Kit { static class Base<P> {} }|class BigKit { abstract static class Base<P>" + GENERIC + " }"
                        + "|class More extends BigKit.Base<Still> {}",
                "abstract class Stay<P>" + GENERIC + "|class More extends Stay<Still> {}"
            })
    void so_are_those_of_any_hierarchy_that_resolves_to_a_specification_of_the_class(String declarations)
            throws IOException {
        write("Still.java", text("Still", "1"));
        String[] files = declarations.split("\\|", -1);
        for (int i = 0; i < files.length; i++) {
            write(i == files.length - 1 ? "More.java" : "Part" + i + ".java", HEAD + files[i]);
        }

        assertRefused(UNUSED, "Still.java");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "import kit.Base; class More extends Base<Still> {}",
                "import kit.*; class More extends Base<Still> {}",
                "class More extends kit.Base<Still> {}"
            })
    void so_are_those_that_a_class_inherits_from_another_package(String more) throws IOException {
        write("own/Still.java", text("Still", "1"));
        write("kit/Base.java", "package kit; public abstract class Base<P> extends Root<P> {}");
        write("kit/Root.java", "package kit; import dev.earshot.specs.*; abstract class Root<P>" + GENERIC);
        write("own/More.java", "package own; " + more);

        assertRefused(UNUSED, "own/Still.java");
    }

    @Tag("medium")
    @Test
    void so_are_those_of_a_class_that_is_not_named_like_its_file() throws IOException {
        write("Draft.java", text("Still", "1"));
        write("More.java", HEAD + "class More implements Specification<Still>" + BODY);

        assertRefused(UNUSED, "Draft.java");
    }

    @Tag("medium")
    @Test
    void so_are_those_of_a_superclass_whose_claims_are_inherited() throws IOException {
        write("Still.java", text("Still", "1").replace("final class Still", "class Still"));
        write("Heir.java", "package own; public class Heir extends Still {}");
        write("More.java", HEAD + "class More implements Specification<Still>" + BODY);

        assertRefused(UNUSED, "Heir.java");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(
            strings = {"class More implements Specification<Still> {", "/* class More implements Specification<Still>"})
    void claims_that_do_not_parse_are_an_error(String more) throws IOException {
        write("Still.java", text("Still", "1"));
        write("More.java", HEAD + more);

        assertRefused("More.java:2: error: ", "Still.java");
    }

    @Tag("medium")
    @Test
    void so_are_claims_in_a_file_that_is_no_text() throws IOException {
        write("Still.java", text("Still", "1"));
        write("More.java", HEAD + "/* \0 */ class More implements Specification<Still>" + BODY);

        assertRefused("More.java", "Still.java");
    }

    @Tag("medium")
    @Test
    void a_file_without_claims_of_the_class_need_not_compile() throws IOException {
        write("Still.java", text("Still", "1"));
        write("Comment.java", HEAD + "/** No Specification<Still>. */ class Comment extends Missing {}");
        write("Text.java", HEAD + "class Text extends Missing { String text = \"Specification<Still>\"; }");
        write("Own.java", HEAD + "class Own extends Missing { class Still {} Specification<Still> claims; }");
        write("Torn.java", text("Still", "2").substring(0, text("Still", "2").indexOf("spec.invariant")));
        write("._Still.java", "\0\5\26\7 Mac OS X");
        write("Deep.java", HEAD + "class Deep { Spec<Still> s = " + "(".repeat(100_000) + "; }");

        assertExit(0, sample(folder, "Still.java"));
    }

    @Tag("medium")
    @Test
    void a_class_that_has_the_process_as_another_type_argument_does_not_specify_it() throws IOException {
        String base = "abstract class Base<V, P>" + GENERIC;
        write("Still.java", text("Still", "1") + base + " class Other extends Base<Still, String> {}");
        assertExit(0, sample(folder, "Still.java"));

        // only the compiler can tell what a supertype does with its arguments
        write("Broken.java", HEAD + "class Broken extends Base<Still, String> { Missing field; }");
        assertRefused("Broken.java:2: error: cannot find symbol", "Still.java");

        write("Broken.java", HEAD + "class Broken extends Base<Still, String> {}");
        write("Cycle.java", HEAD + "class Cycle<P> extends Cycle<Still> implements Comparable<Still> {}");
        assertRefused("Cycle.java:2: error: cyclic inheritance", "Still.java");
    }

    @Tag("medium")
    @Test
    void a_package_that_is_added_after_a_cached_compilation_is_searched() throws IOException {
        write("own/Still.java", text("Still", "1"));
        assertExit(0, sample(folder, "own/Still.java"));

        write("far/off/More.java", "package far.off; import dev.earshot.specs.*; import own.Still; class More" + BODY);

        assertRefused("spec.leaveOut(\"far.off.More.specify\")", "own/Still.java");
    }

    @Tag("medium")
    @Test
    void neither_another_project_nor_a_user_of_the_algorithm_need_compile() throws IOException {
        write("own/Still.java", text("Still", "1"));
        write("own/App.java", HEAD + "class App extends Missing { java.util.List<Still> all; }");
        write("own/Both.java", HEAD + "class Both extends Sequence<Boolean, Boolean, Still, Missing> {}");
        write("twin/More.java", "package twin; class More implements Specification<Still>" + BODY);
        write("other/pom.xml", "");
        write("other/More.java", "package other; class More implements Specification<own.Still>" + BODY);

        assertExit(0, sample(folder, "own/Still.java"));
    }
}
