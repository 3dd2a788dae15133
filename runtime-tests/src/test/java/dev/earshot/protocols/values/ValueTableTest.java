package dev.earshot.protocols.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.itf.MalformedFileException;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Puts each value into a field, a message and the value of a type variable, and runs that on every engine. Plain Java is
 * the reference. {@code values.txt} explains the marks. {@code -Dseeds.first} and {@code -Dseeds.count} choose other
 * random types for the heavy test.
 */
@Timeout(1200)
class ValueTableTest {
    /** Where the value is, and the engines in which it can be there. */
    private enum Place {
        FIELD(EnumSet.range(Engine.LOCKSTEP, Engine.VERIFY)),
        MESSAGE(EnumSet.complementOf(EnumSet.of(Engine.JOURNAL, Engine.VERIFY, Engine.SHARING))),
        VARIABLE(EnumSet.range(Engine.LOCKSTEP, Engine.TRACE));

        @SuppressWarnings("ImmutableEnumChecker")
        private final Set<Engine> engines;

        Place(Set<Engine> engines) {
            this.engines = engines;
        }
    }

    private static ActorTestKit kit;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        kit = ActorTestKit.create();
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    private List<Subject> compiled(List<ValueRow> rows) throws Exception {
        List<Path> sources = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            sources.add(Files.writeString(
                    folder.resolve("Row" + i + ".java"), rows.get(i).source("Row" + i)));
        }
        ClassLoader classes = Compilers.javac(sources, folder);
        List<Subject> subjects = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            subjects.add((Subject)
                    classes.loadClass("generated.Row" + i).getConstructor().newInstance());
        }
        return subjects;
    }

    private static String marks(Subject subject, Place place) {
        return EnumSet.range(Engine.LOCKSTEP, Engine.VERIFY).stream()
                .map(engine -> place.engines.contains(engine) ? mark(subject, place, engine) : ".")
                .collect(Collectors.joining());
    }

    private static String mark(Subject subject, Place place, Engine engine) {
        try {
            return results(subject, place, engine).allMatch(subject.plain()::equals) ? "=" : "X";
        } catch (CompletionException e) {
            assertThat(e).hasCauseExactlyInstanceOf(IllegalArgumentException.class);
            return "r";
        } catch (ProtocolException | ProcessFailure | MalformedFileException | IllegalArgumentException refusal) {
            return "r";
        }
    }

    /** The caller uses its inputs after the start, and each output in turn. No such change may show elsewhere. */
    private static Stream<?> results(Subject subject, Place place, Engine engine) {
        if (place == Place.VARIABLE) {
            Object holder = subject.holder();
            var task = new Engine.Task(
                    Protocol.of(Relay<Object>::new),
                    List.of(holder, holder),
                    holder.getClass(),
                    () -> subject.useHeld(holder),
                    subject.plain());
            return engine.run(task, kit.system()).stream().map(subject::useHeld);
        }
        String name = engine == Engine.VERIFY ? "Passing" : place == Place.FIELD ? "InField" : "InMessage";
        Class<?> algorithm = Stream.of(subject.getClass().getDeclaredClasses())
                .filter(it -> it.getSimpleName().equals(name))
                .findAny()
                .orElseThrow();
        var task = new Engine.Task(
                Protocol.of(algorithm, Map.of()), List.of(0, 0), subject.getClass(), () -> {}, subject.plain());
        return engine.run(task, kit.system()).stream();
    }

    private static List<String[]> table() throws IOException {
        try (InputStream in = ValueTableTest.class.getResourceAsStream("/values.txt")) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" \\| ", -1))
                    .toList();
        }
    }

    @Tag("medium")
    @Test
    void every_engine_gives_what_plain_java_gives_or_refuses_the_value() throws Exception {
        List<String[]> lines = table();
        List<Subject> subjects = compiled(lines.stream()
                .map(line -> new ValueRow(line[1], line[2], line[3], line[4]))
                .toList());

        SoftAssertions softly = new SoftAssertions();
        for (int i = 0; i < lines.size(); i++) {
            Subject subject = subjects.get(i);
            String marks =
                    Stream.of(Place.values()).map(it -> marks(subject, it)).collect(Collectors.joining(" "));
            softly.assertThat(marks).as(lines.get(i)[1]).isEqualTo(lines.get(i)[0]);
        }
        softly.assertAll();
    }

    private void assertOneMeaning(long first, int count) throws Exception {
        List<ValueRow> rows =
                LongStream.range(first, first + count).mapToObj(RandomRows::of).toList();
        List<Subject> subjects = compiled(rows);

        int caught = 0;
        for (int i = 0; i < count; i++) {
            ValueRow row = rows.get(i);
            // a Duration has no bytes, and no copy equals an ArrayDeque
            String bytes = row.type().contains("Duration") ? "r" : "=";
            String variable = row.value().contains("ArrayDeque") ? "rrrrrr.." : "===" + bytes + bytes + "=..";
            assertThat(marks(subjects.get(i), Place.FIELD)).as("%s", row).matches("====" + bytes + "==[=r]");
            assertThat(marks(subjects.get(i), Place.MESSAGE)).as("%s", row).isEqualTo("===" + bytes + ".==.");
            assertThat(marks(subjects.get(i), Place.VARIABLE)).as("%s", row).isEqualTo(variable);
            for (Place place : List.of(Place.MESSAGE, Place.VARIABLE)) {
                caught += mark(subjects.get(i), place, Engine.SHARING).equals("X") ? 1 : 0;
            }
        }
        assertThat(caught).as("how often the mutant is caught").isGreaterThan(count / 2);
    }

    @Tag("medium")
    @Test
    void so_it_does_for_random_types() throws Exception {
        assertOneMeaning(0, 25);
    }

    @Tag("heavy")
    @Test
    void and_for_many_more() throws Exception {
        assertOneMeaning(Long.getLong("seeds.first", 100), Integer.getInteger("seeds.count", 400));
    }
}
