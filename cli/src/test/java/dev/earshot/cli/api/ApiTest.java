package dev.earshot.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The API is what the marks say, and holds all that each release promised: docs/reference/api.md. */
class ApiTest {
    static final Path LISTS = MainSourceFile.ROOT.resolve("cli/src/test/api");
    private static final Signatures TODAY = new Signatures(ApiTest.class.getClassLoader());
    static final SortedMap<String, ApiType> API =
            TODAY.of(MainSourceFile.api().stream().map(MainSourceFile::name).toList());

    /** Words in the documents that name a type of the JDK or of an algorithm, and an internal type by chance. */
    private static final Set<String> HOMONYMS =
            Set.of("Stage", "Flow", "Leaf", "Message", "Path", "Unreadable", "View");

    /**
     * Records that have other components than in 20329b77, with its constructors and accessors. Only a record pattern
     * of Java 21 sees that; CHANGELOG.md lists them. Nothing is added here.
     */
    private static final Set<String> WIDER_RECORDS = Set.of(
            "dev/earshot/runtime/faults/Network",
            "dev/earshot/verifier/Report$ClaimReport",
            "dev/earshot/verifier/SecondOpinion$Opinion",
            "dev/earshot/verifier/transition/CodePlace",
            "dev/earshot/verifier/transition/Enforced");

    @Tag("medium")
    @TestFactory
    Stream<DynamicTest> nothing_that_a_release_promised_is_broken() {
        List<Path> lists = MainSourceFile.files(LISTS, ".signatures");
        assertThat(lists).contains(LISTS.resolve("20329b77/java.signatures"));

        return lists.stream()
                .map(list -> DynamicTest.dynamicTest(LISTS.relativize(list).toString(), () -> assertKept(list)));
    }

    @Test
    void the_list_of_this_version_is_complete() throws IOException {
        String version = version();
        Path list = LISTS.resolve(version).resolve("java.signatures");
        String actual = "# The API of " + version + ". ApiTest writes it, and Declaration has the format.\n"
                + ApiType.list(API.values());
        if (Boolean.getBoolean("golden.update")) {
            if (Files.exists(list)) {
                assertKept(list);
            }
            Files.createDirectories(list.getParent());
            Files.writeString(list, actual);
        }

        assertThat(list).as("-Dgolden.update=true makes it").exists();
        Set<String> listed = qualifiedLines(ApiType.parse(MainSourceFile.read(list)));
        assertThat(qualifiedLines(List.copyOf(API.values())).stream().filter(line -> !listed.contains(line)))
                .as("new API; hide it or mark it @Internal, or promise it with -Dgolden.update=true")
                .isEmpty();
    }

    @Test
    void no_signature_of_the_api_has_a_type_outside_it() {
        assertThat(leaks(API)).isEmpty();
    }

    @Test
    void a_type_that_is_taken_out_of_the_api_is_missed_in_signatures_and_documents() {
        Map<String, ApiType> smaller = new TreeMap<>(API);
        smaller.remove("dev/earshot/runtime/akka/Decisions");

        assertThat(leaks(smaller))
                .contains("dev/earshot/runtime/akka/Group has dev/earshot/runtime/akka/Decisions in a signature");
        assertThat(undeclared(smaller.keySet())).anyMatch(line -> line.endsWith("DecideOnAkka.java names Decisions"));
    }

    @Test
    void the_api_has_types_of_no_other_libraries_than_those_that_its_modules_hand_on() {
        assertThat(found("(?:^|[ (<>;:\\[+*^)ZIJD-])L(\\w+/\\w+)/", ApiType.list(API.values()))
                        .filter(prefix -> !prefix.matches("javax?/.*|dev/earshot"))
                        .distinct())
                .containsExactlyInAnyOrder(
                        "akka/actor", "akka/pattern", "akka/stream", "com/typesafe", "io/micrometer", "org/junit");
    }

    @Test
    void every_type_that_the_documents_or_a_new_project_name_is_api() {
        assertThat(undeclared(API.keySet())).isEmpty();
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

    /** The version that is being developed. */
    static String version() {
        return found("<version>([\\d.]+)", MainSourceFile.read(MainSourceFile.ROOT.resolve("pom.xml")))
                .findFirst()
                .orElseThrow();
    }

    private static void assertKept(Path list) {
        List<ApiType> released = ApiType.parse(MainSourceFile.read(list));
        List<String> breaks = BreakingChanges.of(released, TODAY);
        if (list.startsWith(LISTS.resolve("20329b77"))) {
            WIDER_RECORDS.forEach(name -> breaks.removeIf(line -> line.startsWith(name + ": its components changed")));
        }

        assertThat(breaks)
                .as("changes that break programs written against %s; add and deprecate instead", LISTS.relativize(list))
                .isEmpty();
        assertThat(released.stream().map(ApiType::name).filter(name -> !API.containsKey(name)))
                .as("types of %s that are not marked as API", LISTS.relativize(list))
                .isEmpty();
    }

    private static Set<String> qualifiedLines(List<ApiType> types) {
        return types.stream()
                .flatMap(type -> type.lines().map(line -> line.startsWith(" ") ? type.name() + line : line))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> leaks(Map<String, ApiType> api) {
        return api.values().stream()
                .flatMap(type -> found("L(dev/earshot/[\\w/$]+)", ApiType.list(List.of(type)))
                        .distinct()
                        .filter(used -> !api.containsKey(used))
                        .map(used -> type.name() + " has " + used + " in a signature"))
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

    /** All but the page on upgrading, which also says what became of types that were merely public. */
    private static List<Path> documents() {
        return Stream.of("README.md", "docs", "cli/src/main/resources")
                .map(MainSourceFile.ROOT::resolve)
                .flatMap(place -> Stream.concat(
                        MainSourceFile.files(place, ".md").stream(), MainSourceFile.files(place, ".java").stream()))
                .filter(file -> !file.endsWith("upgrading.md"))
                .toList();
    }

    static String simple(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('$')) + 1);
    }

    private static Stream<String> found(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
