package dev.earshot.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Planted changes: each that can break a program is reported, and the others are not. */
class BreakingChangesTest {
    /** A declaration of {@code T} before and after, and all that is reported of it. */
    private record Change(String before, String after, List<String> reported) {}

    private static final List<Change> CHANGES = List.of(
            change("public class T {}", "", "is removed or hidden"),
            change("public class T {}", "class T {}", "is removed or hidden"),
            change("public class T {}", "protected class T { public T() {} }", "is not public"),
            change("public static class T {}", "public static final class T {}", "is final"),
            change("public static class T {}", "public abstract static class T {}", "is abstract"),
            change("public interface T {}", "public sealed interface T {} record R() implements T {}", "is sealed"),
            change("public interface T {}", "public class T {}", "is not interface"),
            change("public class T { T() {} }", "public static class T { T() {} }", "is static"),
            change(
                    "public interface T<A> {}",
                    "public interface T<A extends Number> {}",
                    "its type parameters changed from '<A:Ljava/lang/Object;>' to '<A:Ljava/lang/Number;>'"),
            change(
                    "public interface T extends Cloneable {}",
                    "public interface T {}",
                    "extends Ljava/lang/Cloneable; is removed or hidden"),
            change(
                    "public interface T extends Comparable<Long> {}",
                    "public interface T extends Comparable<Byte> {}",
                    "extends Ljava/lang/Comparable<Ljava/lang/Long;>; is removed or hidden"),
            change("public enum T { A, B }", "public enum T { A }", "B:LT; is removed or hidden"),
            change(
                    "public record T(int a, int b) {}",
                    "public record T(int b, int a) {}",
                    "its components changed from 'a, b' to 'b, a'"),
            change(
                    "public record T(int a) {}",
                    "public record T(int a, int b) { public T(int a) { this(a, 0); } }",
                    "its components changed from 'a' to 'a, b'"),
            change("public interface T {}", "public interface T { void m(); }", "m()V is abstract"),
            change("public interface T {}", "public interface T extends Runnable {}", "run()V is abstract"),
            change(
                    "public interface T { default void m() {} }",
                    "public interface T { void m(); }",
                    "m()V is abstract"),
            change(
                    "public interface T { void m(); }",
                    "public interface T { default void m() {} }",
                    "is not a functional interface"),
            change("public @interface T {}", "public @interface T { int v(); }", "v()I is abstract"),
            change("public abstract class T {}", "public abstract class T { abstract void m(); }", "m()V is abstract"),
            change(
                    "static class H { public void m() {} } public static class T extends H {}",
                    "static class H {} public static class T extends H {}",
                    "m()V is removed or hidden"),
            member("public void m() {}", "", "m()V is removed or hidden"),
            member("public void m() {}", "void m() {}", "m()V is removed or hidden"),
            member("public void m() {}", "protected void m() {}", "m()V is not public"),
            member(
                    "protected void m() {}",
                    "public void m() {}",
                    "m()V is public, which its protected overriders are not"),
            member("", "public T(int a) {}", "<init>()V is removed or hidden"),
            member("public void m(int a) {}", "public void m(long a) {}", "m(I)V is removed or hidden"),
            member("public void m() {}", "public T m() { return this; }", "m()V is removed or hidden"),
            member("public void m(int... a) {}", "public void m(int[] a) {}", "m([I)V is not varargs"),
            member("public void m() {}", "public final void m() {}", "m()V is final"),
            member("", "protected final void left() {}", "left()V is new and final"),
            member("public void m() {}", "public static void m() {}", "m()V is static"),
            member("public static int f;", "public int f;", "f:I is not static"),
            member("public int f;", "public final int f = new int[0].length;", "f:I is final"),
            member("public int f;", "public long f;", "f:I is removed or hidden"),
            member(
                    "public static final String F = \"a | b\";",
                    "public static final String F = \"a | c\";",
                    "the value of F:Ljava/lang/String; changed from '= \"a | b\"' to '= \"a | c\"'"),
            member(
                    "public Class<Long> f;",
                    "public Class<Byte> f;",
                    "the generic signature of f:Ljava/lang/Class; changed from"
                            + " 'Ljava/lang/Class<Ljava/lang/Long;>;' to 'Ljava/lang/Class<Ljava/lang/Byte;>;'"),
            member(
                    "public void m() {}",
                    "public void m() throws Exception {}",
                    "the checked exceptions of m()V changed from '' to 'throws Ljava/lang/Exception;'"),
            member(
                    "public void m() throws Exception {}",
                    "public void m() {}",
                    "the checked exceptions of m()V changed from 'throws Ljava/lang/Exception;' to ''"),
            change(
                    "public static class T { public Object m() { return 1; } }",
                    "interface H { Object m(); } public static class T implements H { public Long m() { return 1L; } }",
                    "m()Ljava/lang/Object; is removed or hidden"),
            change("public class T {}", "@Internal public class T {}", "is removed or hidden"),
            member("public void m() {}", "@Internal public void m() {}", "m()V is removed or hidden"),
            member("@Internal public void m() {} public void m(int a) {}", "", "m(I)V is removed or hidden"),
            member("", "@Internal public final void m() {}", "m()V is new and final"),
            change("public interface T {}", "public interface T { @Internal void m(); }", "m()V is abstract"),
            // these break nothing
            change(
                    "public static final class T { public Object m() { return 1; } }",
                    "interface H { Object m(); }"
                            + " public static final class T implements H { public Long m() { return 1L; } }"),
            member(
                    "public static final String F = \"a | \";",
                    "public static final String F = \"a | \"; public int g;"),
            member("public void m() {}", "@Deprecated public void m() throws IllegalStateException {}"),
            member("public void m() {} void n() {}", "public void m() {} public void m(int a) {}"),
            change("public enum T { A }", "public enum T { A, B {} }"),
            change("public interface T { void m(); }", "public interface T { void m(); default void n() {} }"),
            change("public @interface T {}", "public @interface T { int v() default 1; }"),
            change(
                    "public sealed interface T {} public record A() implements T {}",
                    "public sealed interface T { String toString(); int a(); } public record A() implements T {"
                            + " public int a() { return 1; } } public record B(int a) implements T {}"),
            change(
                    "public static class T { public void m() {} }",
                    "static class H { public void m() {} } public static class T extends H {}"));

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> each_change_is_reported_as_what_it_breaks() throws IOException {
        List<String> names = IntStream.range(0, CHANGES.size())
                .mapToObj(i -> "All$C" + i + "$T")
                .toList();
        List<String> breaks;
        try (URLClassLoader before = compiled("before", Change::before);
                URLClassLoader after = compiled("after", Change::after)) {
            Collection<ApiType> released = new Signatures(before).of(names).values();
            assertThat(released).hasSameSizeAs(CHANGES);
            breaks = BreakingChanges.of(ApiType.parse(ApiType.list(released)), new Signatures(after));
        }

        return IntStream.range(0, CHANGES.size())
                .mapToObj(i -> DynamicTest.dynamicTest(
                        CHANGES.get(i).before() + " becomes " + CHANGES.get(i).after(),
                        () -> assertThat(breaks.stream()
                                        .filter(line -> line.startsWith(names.get(i) + ": "))
                                        .map(line ->
                                                line.replace(names.get(i), "T").substring("T: ".length())))
                                .containsExactlyElementsOf(CHANGES.get(i).reported())));
    }

    private URLClassLoader compiled(String name, Function<Change, String> side) throws IOException {
        List<String> lines = new ArrayList<>(List.of("import dev.earshot.specs.api.Internal;", "public class All {"));
        for (int i = 0; i < CHANGES.size(); i++) {
            lines.add("public static class C" + i + " { " + side.apply(CHANGES.get(i)) + " }");
        }
        lines.add("}");
        Path classes = Files.createDirectory(folder.resolve(name));
        Path source = Files.write(classes.resolve("All.java"), lines);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                MainSourceFile.ROOT
                                        .resolve("specs/target/classes")
                                        .toString(),
                                source.toString()))
                .isZero();
        return new URLClassLoader(new URL[] {classes.toUri().toURL()}, null);
    }

    private static Change change(String before, String after, String... reported) {
        return new Change(before, after, List.of(reported));
    }

    private static Change member(String before, String after, String... reported) {
        return change("public static class T { " + before + " }", "public static class T { " + after + " }", reported);
    }
}
