package dev.earshot.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The API is what the marks say, and has all that its signatures and the documents name: docs/reference/api.md. */
class ApiTest {
    static final ApiClasses API = ApiClasses.current();

    /** Words in the documents that name the API's marks, or a type of the JDK or of an algorithm and an internal type by chance. */
    private static final Set<String> HOMONYMS =
            Set.of("Api", "Internal", "Function", "Stage", "Flow", "Leaf", "Message", "Path", "Unreadable", "View");

    @Test
    void no_signature_of_the_api_has_a_type_outside_it() {
        assertThat(leaks(API.types())).isEmpty();
    }

    @Test
    void a_type_that_is_taken_out_of_the_api_is_missed_in_signatures_and_documents() {
        Set<String> smaller = new TreeSet<>(API.types());
        smaller.remove("dev/earshot/runtime/akka/Decisions");

        assertThat(leaks(smaller))
                .contains("dev/earshot/runtime/akka/Group has dev/earshot/runtime/akka/Decisions in a signature");
        assertThat(undeclared(smaller)).anyMatch(line -> line.endsWith("DecideOnAkka.java names Decisions"));
    }

    @Test
    void the_api_has_types_of_no_other_libraries_than_those_that_its_modules_hand_on() {
        assertThat(API.types().stream()
                        .flatMap(type -> API.namedBy(type).stream())
                        .flatMap(named -> found("^(\\w+/\\w+)/", named))
                        .filter(prefix -> !prefix.matches("javax?/.*|dev/earshot"))
                        .distinct())
                .containsExactlyInAnyOrder(
                        "akka/actor", "akka/pattern", "akka/stream", "com/typesafe", "io/micrometer", "org/junit");
    }

    @Test
    void every_type_that_the_documents_or_a_new_project_name_is_api() {
        assertThat(undeclared(API.types())).isEmpty();
    }

    @Test
    void javadoc_hides_exactly_what_is_internal() {
        assertThat(MainSourceFile.ALL.stream()
                        .filter(source -> source.has("@Internal") != source.has(" * @hidden")
                                || found("(?s)(/\\*\\*.*?\\*/[^({;]*)", source.text())
                                        .anyMatch(
                                                head -> head.contains(" @Internal\n") && !head.contains("* @hidden\n")))
                        .map(MainSourceFile::name))
                .as("@Internal and the tag @hidden go together")
                .isEmpty();
    }

    private static List<String> leaks(Set<String> api) {
        return api.stream()
                .flatMap(type -> API.namedBy(type).stream()
                        .filter(used -> used.startsWith("dev/earshot/") && !api.contains(used))
                        .map(used -> type + " has " + used + " in a signature"))
                .toList();
    }

    /** Public types of the libraries outside the API that are imported, or whose simple name stands in code. */
    private static List<String> undeclared(Set<String> api) {
        Set<String> internal = MainSourceFile.ALL.stream()
                .filter(source -> MainSourceFile.MODULES.contains(source.module()))
                .filter(source -> source.text().contains("\npublic ") && !api.contains(source.name()))
                .map(MainSourceFile::name)
                .collect(Collectors.toSet());
        Set<String> onlyInternal = internal.stream().map(ApiTest::simple).collect(Collectors.toSet());
        api.forEach(name -> onlyInternal.remove(simple(name)));
        onlyInternal.removeAll(HOMONYMS);

        List<String> named = new ArrayList<>();
        for (Path file : documents()) {
            String text = MainSourceFile.read(file);
            String code = file.toString().endsWith(".md")
                    ? found("(?s)(```java.*?```|(?<!`)`[^`\\n]+`)", text).collect(Collectors.joining(" "))
                    : text;
            Stream.concat(
                            found("\\b(dev\\.earshot\\.[a-z.]+[A-Z]\\w*)", code)
                                    .map(name -> name.replace('.', '/'))
                                    .filter(internal::contains)
                                    .map(ApiTest::simple),
                            // a source file imports what it uses, and its other names are its own
                            file.toString().endsWith(".md")
                                    ? found("(?<![\\w.])([A-Z]\\w+)", code).filter(onlyInternal::contains)
                                    : Stream.<String>empty())
                    .distinct()
                    .forEach(name -> named.add(MainSourceFile.ROOT.relativize(file) + " names " + name));
        }
        return named;
    }

    /** All but the design decisions. */
    private static List<Path> documents() {
        return Stream.of("README.md", "docs", "cli/src/main/resources")
                .map(MainSourceFile.ROOT::resolve)
                .flatMap(place -> Stream.concat(
                        MainSourceFile.files(place, ".md").stream(), MainSourceFile.files(place, ".java").stream()))
                .filter(file -> !file.getParent().endsWith("adr"))
                .toList();
    }

    static String simple(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('$')) + 1);
    }

    private static Stream<String> found(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
