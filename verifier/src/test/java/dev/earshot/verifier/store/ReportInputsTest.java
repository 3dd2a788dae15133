package dev.earshot.verifier.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.loading.ClassPathLoader;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.report.ReportStore;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportInputsTest {
    private static final Options OPTIONS = Options.usual().validating(1);

    private static final String SOURCE = """
        import dev.earshot.specs.*;
        import java.util.*;

        class Unrelated { int of() { return 10; } }
        class Helper { static int of() { return 11; } }
        class Limits { static final Integer MOST = 12; static final int INLINED = 13; }
        enum Level { LOW(14); final int weight; Level(int weight) { this.weight = weight; } }
        abstract class Base extends RoundProcess<Integer, Integer> { int inherited() { return 15; } }

        public class Outer {
            static int enclosing() { return 16; }

            static final class Sum extends Base {
                int x;

                static final class Nested { static int of() { return 17; } }
                protected void init(Integer input) {}
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                protected Optional<Integer> output() { return Optional.empty(); }

                final class Step extends Round<Integer> {
                    public void send(Outbox<Integer> out) {}
                    public void update(Mailbox<Integer> in) {
                        x = Helper.of() + Limits.MOST + Limits.INLINED + Level.LOW.weight + inherited() + Nested.of();
                    }
                }

                static final class Claims implements Specification<Sum> {
                    public void specify(Spec<Sum> spec) { spec.invariant("small", g -> g.forAll(p -> p.x < 100)); }
                }
            }
        }
        """;

    @TempDir
    static Path folder;

    private static Path original;
    private static ReportStore store;

    @BeforeAll
    static void verify() throws IOException, ClassNotFoundException {
        original = compiled("original", SOURCE);
        Protocol<?> protocol = protocol(loader(original));
        store = ReportStore.in(folder.resolve("reports"));
        store.keep(
                protocol.type(),
                Map.of(),
                OPTIONS,
                Set.of(),
                new Verifier(OPTIONS, Progress.none(), Reader.create()).verify(protocol));
    }

    private static Path compiled(String name, String source) throws IOException {
        Path place = Files.createDirectories(folder.resolve(name));
        Compilers.javac(List.of(Files.writeString(place.resolve("Outer.java"), source)), place);
        return place;
    }

    private static ClassLoader loader(Path place) {
        return new ClassPathLoader(
                "test", new URL[] {ClassPathLoader.url(place)}, ReportInputsTest.class.getClassLoader());
    }

    private static Protocol<?> protocol(ClassLoader loader) throws ClassNotFoundException {
        return Protocol.of(loader.loadClass("Outer$Sum"), Map.of());
    }

    @ParameterizedTest
    @CsvSource({"helper, 11", "constant, 12", "inlined, 13", "enum, 14", "superclass, 15", "enclosing, 16", "nested, 17"
    })
    void an_edit_of_what_was_loaded_makes_the_report_miss(String what, String number) throws Exception {
        Protocol<?> edited = protocol(loader(compiled(what, SOURCE.replace(number, "99"))));

        assertThat(store.find(edited.type(), Map.of(), OPTIONS, Set.of())).isEmpty();
    }

    @Test
    void another_class_does_not_matter_and_the_report_names_todays_origin() throws Exception {
        Path moved = compiled("moved", SOURCE.replace("return 10", "return 99"));

        assertThat(store.find(protocol(loader(moved)).type(), Map.of(), OPTIONS, Set.of())
                        .orElseThrow()
                        .environment())
                .containsEntry("origin", moved.toString());
    }

    @Test
    void an_enclosing_class_counts_with_a_loader_that_records_nothing() throws Exception {
        Path edited = compiled("plain", SOURCE.replace("return 16", "return 99"));
        try (URLClassLoader before = new URLClassLoader(new URL[] {ClassPathLoader.url(original)});
                URLClassLoader after = new URLClassLoader(new URL[] {ClassPathLoader.url(edited)})) {
            String inputs = ReportInputs.of(protocol(before));

            assertThat(ReportInputs.areUnchanged(inputs, protocol(before))).isTrue();
            assertThat(ReportInputs.areUnchanged(inputs, protocol(after))).isFalse();
        }
    }

    @Test
    void a_file_that_was_asked_for_in_vain_counts_once_it_is_there() throws Exception {
        Path place = compiled("late", SOURCE);
        ClassLoader loader = loader(place);
        assertThat(loader.getResource("Late.class")).isNull();
        String inputs = ReportInputs.of(protocol(loader));
        assertThat(ReportInputs.areUnchanged(inputs, protocol(loader(place)))).isTrue();

        Files.copy(place.resolve("Helper.class"), place.resolve("Late.class"));

        assertThat(ReportInputs.areUnchanged(inputs, protocol(loader(place)))).isFalse();
    }

    @Test
    void the_value_of_a_constant_counts_although_no_file_has_changed() throws Exception {
        Path place = compiled(
                "constant-of-object",
                SOURCE.replace("int x;", "int x; final int more; Sum(int more) { this.more = more; }")
                        .replace("x = Helper", "x = more + Helper"));
        var constructor = loader(place).loadClass("Outer$Sum").getDeclaredConstructor(int.class);
        constructor.setAccessible(true);

        String inputs = ReportInputs.of(made(constructor, 1));

        assertThat(ReportInputs.areUnchanged(inputs, made(constructor, 1))).isTrue();
        assertThat(ReportInputs.areUnchanged(inputs, made(constructor, 2))).isFalse();
    }

    private static Protocol<?> made(Constructor<?> constructor, int argument) {
        return Protocol.of(() -> {
            try {
                return (RoundProcess<?, ?>) constructor.newInstance(argument);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });
    }
}
