package dev.earshot.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import dev.earshot.cli.PreviousJar;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A new type of the API has a simple name of its own. Otherwise a program that imports both types by wildcards no longer
 * compiles. A nested type counts, since {@code import Outer.*} is the usual way to use an actor's messages.
 */
class NameClashTest {
    private static final Pattern FOREIGN = Pattern.compile(
            "(java/lang/[^/]+|java/util/.+|akka/actor/typed/(?!.*(internal|scaladsl)/).+|org/junit/jupiter/.+)\\.class");
    private static final List<String> FOREIGN_TYPES = new ArrayList<>();

    @BeforeAll
    static void list_the_foreign_types() throws IOException, URISyntaxException {
        try (ModuleReader base =
                ModuleFinder.ofSystem().find("java.base").orElseThrow().open()) {
            add(base.list());
        }
        for (Class<?> member : List.of(Behavior.class, Test.class, ParameterizedTest.class)) {
            Path jar = Path.of(
                    member.getProtectionDomain().getCodeSource().getLocation().toURI());
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                add(zip.stream().map(ZipEntry::getName));
            }
        }
    }

    private static void add(Stream<String> files) {
        files.filter(FOREIGN.asMatchPredicate())
                .map(file -> file.replace(".class", ""))
                .forEach(FOREIGN_TYPES::add);
    }

    @Tag("medium")
    @Test
    void no_type_that_is_new_in_this_version_has_a_simple_name_that_is_taken() {
        Set<String> released = ApiClasses.beside(PreviousJar.require()).types();

        assertThat(clashes(ApiTest.API.types(), released))
                .as("new API types that make wildcard imports ambiguous; rename them")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "a/Optional, java/util/Optional",
        "a/Outer$Flow, java/util/concurrent/Flow",
        "a/SimpleEntry, java/util/AbstractMap$SimpleEntry",
        "a/Thread, java/lang/Thread",
        "a/Behavior, akka/actor/typed/Behavior",
        "a/Outer$Behaviors, akka/actor/typed/javadsl/Behaviors",
        "a/Nested, org/junit/jupiter/api/Nested",
        "a/Arguments, org/junit/jupiter/params/provider/Arguments"
    })
    void a_name_of_a_library_is_taken_unless_the_type_is_released(String type, String taken) {
        assertThat(clashes(Set.of(type), Set.of())).contains(type + " is named like " + taken);
        assertThat(clashes(Set.of(type), Set.of(type))).isEmpty();
    }

    @Test
    void two_new_types_clash_with_each_other_and_none_with_a_type_that_cannot_be_imported() {
        assertThat(clashes(Set.of("a/Twin", "b/Outer$Twin"), Set.of()))
                .containsExactly("a/Twin is named like b/Outer$Twin", "b/Outer$Twin is named like a/Twin");
        assertThat(FOREIGN_TYPES).contains("java/util/TimSort");
        assertThat(clashes(Set.of("a/TimSort"), Set.of())).isEmpty();
    }

    private static List<String> clashes(Collection<String> api, Set<String> released) {
        return api.stream()
                .filter(type -> !released.contains(type) && !hasMoved(type, api, released))
                .flatMap(type -> Stream.concat(
                                namesakes(type, api),
                                namesakes(type, FOREIGN_TYPES).filter(NameClashTest::isPublic))
                        .map(other -> type + " is named like " + other))
                .sorted()
                .toList();
    }

    private static boolean hasMoved(String type, Collection<String> api, Set<String> released) {
        String name = type.substring(type.lastIndexOf('/'));
        return released.stream().anyMatch(former -> former.endsWith(name) && !api.contains(former));
    }

    private static Stream<String> namesakes(String type, Collection<String> among) {
        String name = ApiTest.simple(type);
        return among.stream()
                .filter(other -> !other.equals(type) && ApiTest.simple(other).equals(name));
    }

    private static boolean isPublic(String name) {
        try {
            Class<?> type = Class.forName(name.replace('/', '.'), false, NameClashTest.class.getClassLoader());
            return Stream.<Class<?>>iterate(type, it -> it != null, Class::getEnclosingClass)
                    .allMatch(it -> Modifier.isPublic(it.getModifiers()));
        } catch (ClassNotFoundException e) {
            throw new AssertionError(name + " is listed and cannot be loaded", e);
        }
    }
}
