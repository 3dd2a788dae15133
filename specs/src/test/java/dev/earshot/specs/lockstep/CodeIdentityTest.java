package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyOneThirdRule;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeIdentityTest {
    @TempDir
    Path folder;

    /** The identity of a class that asks another one, whose answer is given. */
    private String compiled(String name, String answer) throws IOException, ClassNotFoundException {
        return identity(name, """
                class Asking { int asked() { return Helper.answer(); } }
                class Helper { static int answer() { return ANSWER; } }
                class Unused { }
                """.replace("ANSWER", answer));
    }

    /** The identity of the class {@code Asking}, compiled in a folder of this name with all that stands beside it. */
    private String identity(String name, String code, Path... more) throws IOException, ClassNotFoundException {
        List<Path> sources = new ArrayList<>(List.of(more));
        sources.add(Files.writeString(folder.resolve("Asking.java"), code));
        return identityOf("Asking", compile(name, sources));
    }

    /** The identity of the asked class in each of the codes, which one run of javac compiles, a package each. */
    private List<String> identities(String asked, String name, List<String> codes, String answer)
            throws IOException, ClassNotFoundException {
        List<Path> sources = new ArrayList<>();
        for (int i = 0; i < codes.size(); i++) {
            Path source = Files.createDirectories(folder.resolve("p" + i)).resolve("Asking.java");
            sources.add(Files.writeString(
                    source, "package p" + i + "; " + codes.get(i).replace("ANSWER", answer)));
        }
        Path classes = compile(name, sources);
        List<String> identities = new ArrayList<>();
        for (int i = 0; i < codes.size(); i++) {
            identities.add(identityOf("p" + i + "." + asked, classes));
        }
        return identities;
    }

    private Path compile(String name, List<Path> sources) throws IOException {
        Path classes = Files.createDirectories(folder.resolve(name));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            List<String> options = List.of("-d", classes.toString(), "-proc:none");
            assertThat(compiler.getTask(null, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                            .call())
                    .isTrue();
        }
        return classes;
    }

    private String identityOf(String asked, Path classes) throws IOException, ClassNotFoundException {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            return CodeIdentity.of(loader.loadClass(asked));
        }
    }

    @Test
    void a_string_that_is_no_path_is_no_class() throws IOException, ClassNotFoundException {
        Path source = Files.writeString(folder.resolve("Asking.java"), "class Asking { String text = \"L\\0;\"; }");
        Path classes = compile("strings", List.of(source));
        // it looks for a file, as the launcher of source files does since Java 22
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}) {
                    @Override
                    protected Class<?> findClass(String name) throws ClassNotFoundException {
                        if (!Files.exists(classes.resolve(name + ".class"))) {
                            throw new ClassNotFoundException(name);
                        }
                        return super.findClass(name);
                    }
                }) {
            assertThat(CodeIdentity.of(loader.loadClass("Asking"))).isEqualTo(identityOf("Asking", classes));
        }
    }

    @Test
    void a_change_of_a_helper_changes_the_identity() throws IOException, ClassNotFoundException {
        String one = compiled("one", "1");

        assertThat(one).matches("[0-9a-f]{64}");
        assertThat(compiled("same", "1")).isEqualTo(one);
        assertThat(compiled("two", "2")).isNotEqualTo(one);
    }

    @Tag("medium")
    @Test
    void a_class_that_only_a_type_names_belongs_to_the_identity() throws IOException, ClassNotFoundException {
        List<String> namings = List.of(
                "private Helper field;",
                "static void given(int i, Helper[] one) { }",
                "abstract static class Nested { abstract java.util.List<? extends Helper> all(); }",
                "java.util.Map<String, Outer<String>.Helper> all;",
                "@Marked(Helper.class) int marked;",
                "@Named(word = Word.HELPER) int named;",
                "Object made() { return (java.util.function.Supplier<Object>) Helper::new; }",
                "Object[] made() { return new Helper[0][]; }",
                "static class Helped extends Helper { }");
        String code = """
                    class Asking { NAMING }
                    class Outer<T> { class Helper { int answer() { return ANSWER; } } }
                    class Helper { int answer() { return ANSWER; } }
                    enum Word { HELPER; int answer() { return ANSWER; } }
                    @interface Marked { Class<?> value(); }
                    @interface Named { Word word(); }
                    """;
        List<String> codes =
                namings.stream().map(naming -> code.replace("NAMING", naming)).toList();

        List<String> one = identities("Asking", "one", codes, "1");
        List<String> two = identities("Asking", "two", codes, "2");

        assertThat(identities("Asking", "same", codes, "1")).hasSize(9).isEqualTo(one);
        for (int i = 0; i < namings.size(); i++) {
            assertThat(two.get(i)).as(namings.get(i)).isNotEqualTo(one.get(i));
        }
    }

    @Test
    void a_class_around_a_nested_one_belongs_to_the_identity_if_something_of_it_is_used()
            throws IOException, ClassNotFoundException {
        List<String> uses = List.of(
                "class Nested implements Asking { }",
                "class Nested { static int asked() { return Asking.answer(); } }",
                "class Nested { Asking around; }",
                "class Nested { }");
        String code = """
                    interface Asking {
                        default int kind() { return ANSWER; }
                        static int answer() { return ANSWER; }
                        USING
                    }
                    """;
        List<String> codes =
                uses.stream().map(using -> code.replace("USING", using)).toList();

        List<String> one = identities("Asking$Nested", "one", codes, "1");
        List<String> two = identities("Asking$Nested", "two", codes, "2");

        assertThat(one).hasSize(4);
        for (int i = 0; i < uses.size(); i++) {
            assertThat(two.get(i).equals(one.get(i)))
                    .as(uses.get(i))
                    .isEqualTo(uses.get(i).equals("class Nested { }"));
        }
    }

    @Tag("medium")
    @Test
    void a_class_in_a_package_of_the_name_of_earshots_belongs_to_the_identity()
            throws IOException, ClassNotFoundException {
        Path sources = Files.createDirectories(folder.resolve("dev/earshot/specs/heardof"));
        Path helper = Files.writeString(sources.resolve("Helper.java"), "PLACEHOLDER");
        String code = "class Asking { int asked() { return dev.earshot.specs.heardof.Helper.answer(); } }";
        String form =
                "package dev.earshot.specs.heardof; public class Helper { public static int answer() { return ANSWER; } }";

        Files.writeString(helper, form.replace("ANSWER", "1"));
        String one = identity("one", code, helper);
        Files.writeString(helper, form.replace("ANSWER", "2"));

        assertThat(identity("two", code, helper)).isNotEqualTo(one);
    }

    @Test
    void protocols_have_identities_of_their_own() {
        String one = Protocol.of(() -> new ToyOneThirdRule<Integer>()).identity();
        String other = Protocol.of(() -> new ToyFloodMin(1)).identity();

        assertThat(one).isNotEqualTo(other);
        assertThat(Protocol.of(() -> new ToyOneThirdRule<Integer>()).identity()).isEqualTo(one);
    }

    @Test
    void reading_the_files_of_earshot_gives_the_hash_that_loading_its_classes_gives() {
        // all that these use can be loaded without an optional library
        for (Class<?> type : List.of(ToyOneThirdRule.class, ToyFloodMin.class)) {
            assertThat(CodeIdentity.ofEarshot(type))
                    .isEqualTo(CodeIdentity.of(type, other -> other.getName().startsWith("dev.earshot.")));
        }
    }
}
