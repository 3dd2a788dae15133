package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.specs.engine.loading.UnlinkedCodeError;
import dev.earshot.verifier.junit.Earshot;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A correct algorithm whose library is missing or of another version gets no verdict. */
class MissingClassTest {
    private static final String ADVICE = "needs the class own.Library, which is missing; put its jar or folder on"
            + " --classpath, or among the dependencies of the build";
    private static final String IN_UPDATE = "the algorithm cannot run: the code at Uses.java:27 " + ADVICE;

    /** One command for each engine that runs the code. */
    private static final List<String> ENGINES = List.of(
            "verify own.Uses -P f=1",
            "explore own.Uses -P f=1 --n 2",
            "sample own.Uses -P f=1 --n 2",
            "simulate own.Uses -P f=1 --n 2");

    private static final List<String> OTHER_COMMANDS = List.of(
            "verify own.Uses -P f=1 --quick",
            "infer own.Uses -P f=1",
            "explain own.Uses -P f=1",
            "show own.Uses -P f=1",
            "sweep own.Uses -P f=1..2",
            "thresholds own.Uses",
            "simulate own.Uses -P f=1 --n 2 --worst",
            "run own.Uses -P f=1 --n 2",
            "replay run.json",
            "replay run.json --on akka",
            "experiment --set protocol=own.Uses(f=1) --set n=2 --set repetitions=1");

    /** Where the algorithm needs the library. */
    enum Place {
        UPDATE,
        SEND,
        INIT,
        OUTPUT,
        CLAIM,
        SPECIFY,
        FIELD_INITIALISER,
        STATIC_INITIALISER,
        FIELD_TYPE,
        MESSAGE_TYPE
    }

    @TempDir
    Path folder;

    private void compile(Place place) throws IOException {
        String source = """
                package own;

                import dev.earshot.specs.*;
                import java.util.*;

                public final class Uses extends RoundProcess<Integer, Integer> {
                    @Parameter("unused") final int f;
                    boolean isDone;
                    int x = <field_initialiser>;
                    Optional<<field_type>> none = Optional.empty();

                    Uses(int f) { this.f = f; }

                    protected void init(Integer input) { x = <init>; }

                    protected List<Round<?>> rounds() { return List.of(new Tell()); }

                    protected Optional<Integer> output() { return x == <output> && isDone ? Optional.of(1) : Optional.empty(); }

                    final class Tell extends Round<Note> {
                        public void send(Outbox<Note> out) {
                            out.broadcast(new Note(<send>, Optional.empty()));
                        }

                        public void update(Mailbox<Note> in) {
                            isDone = Constants.ONE == 1;
                            x = <update>;
                        }
                    }

                    record Note(int value, Optional<<message_type>> none) {}

                    static final class Constants { static final Integer ONE = <static_initialiser>; }

                    static final class Claims implements Specification<Uses> {
                        public void specify(Spec<Uses> spec) {
                            int one = <specify>;
                            spec.property("x is 1", g -> g.forAll(p -> p.x == <claim>));
                        }
                    }
                }

                record Library(int value) { static int one() { return 1; } }
                """;
        for (Place each : Place.values()) {
            boolean isType = each == Place.FIELD_TYPE || each == Place.MESSAGE_TYPE;
            String with = isType ? "Library" : "Library.one()";
            String without = isType ? "Integer" : "1";
            source = source.replace("<" + each.name().toLowerCase(Locale.ROOT) + ">", each == place ? with : without);
        }
        Javac.compiled(folder, "own.Uses", source);
    }

    /** The source goes too: it declares the library, so the classes would be refused as outdated. */
    private void removeLibrary() throws IOException {
        Files.delete(folder.resolve("src/own/Uses.java"));
        Files.delete(folder.resolve("classes/own/Library.class"));
    }

    private Ran run(String command) {
        return Ran.onToy(folder, (command + " --classpath classes").split(" "));
    }

    private void assertNoVerdict(List<String> commands, String... reason) {
        SoftAssertions.assertSoftly(softly -> commands.forEach(command -> {
            Ran ran = run(command);

            softly.assertThat(ran.exit()).as(command + "\n" + ran.both()).isEqualTo(3);
            softly.assertThat(ran.both()).as(command).contains(reason).doesNotContain("REFUTED", "PROVED", "\tat ");
        }));
    }

    private void record() {
        StillSource.assertExit(0, run("simulate own.Uses -P f=1 --n 2 --record run.json"));
    }

    @Test
    void the_message_names_the_class_and_the_line_that_needs_it() throws IOException {
        compile(Place.UPDATE);
        removeLibrary();

        StillSource.assertRefused(IN_UPDATE, run("sample own.Uses -P f=1 --n 2"));
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource
    void no_engine_gives_a_verdict_wherever_the_class_is_needed(Place place) throws IOException {
        compile(place);
        removeLibrary();

        assertNoVerdict(ENGINES, "Library", "class");
    }

    @Tag("medium")
    @Test
    void no_other_command_gives_one() throws IOException {
        compile(Place.UPDATE);
        record();
        removeLibrary();

        assertNoVerdict(OTHER_COMMANDS, "own.Library");
    }

    @Tag("medium")
    @Test
    void nor_does_a_library_of_another_version_or_a_damaged_one() throws IOException {
        compile(Place.UPDATE);

        Javac.compiled(folder, "own.Library", "package own; class Library {}");
        // with its source nearby, the class would be refused as outdated
        Files.delete(folder.resolve("src/own/Uses.java"));
        Files.delete(folder.resolve("src/own/Library.java"));
        assertNoVerdict(ENGINES, "Library.one()", "compile it again");

        Files.writeString(folder.resolve("classes/own/Library.class"), "damaged");
        assertNoVerdict(ENGINES, "Library");
    }

    @Tag("medium")
    @Test
    void junit_gets_an_error_and_no_failed_claim() throws Exception {
        compile(Place.UPDATE);
        removeLibrary();
        URL[] classes = {ClassPathLoader.url(folder.resolve("classes"))};

        try (var loader = new ClassPathLoader("test", classes, getClass().getClassLoader())) {
            Class<?> type = loader.loadClass("own.Uses");

            assertThatThrownBy(() -> Earshot.verify(type))
                    .isInstanceOf(UnlinkedCodeError.class)
                    .hasMessage(IN_UPDATE);
        }
    }

    @Tag("slow")
    @Test
    void other_jvms_report_the_same() throws IOException {
        compile(Place.UPDATE);
        record();
        removeLibrary();

        assertNoVerdict(List.of("run own.Uses -P f=1 --n 2 --processes"), IN_UPDATE);
        assertThatThrownBy(() -> new ServedWorkbench(folder, "run.json", "--classpath", "classes").close())
                .hasMessageEndingWith("error: " + IN_UPDATE + "\n");
    }
}
