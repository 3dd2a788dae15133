package dev.earshot.specs.itf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyBenOr;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceLimitsTest {
    private final Protocol<ToyBenOr> tossing = Protocol.of(() -> new ToyBenOr());
    private final String text = ItfWriter.write(tossing, Trace.execute(tossing, ItfTest.schedule()));
    private final Recording recording = ItfFile.parse("t.json", text).decode(tossing);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_trace_is_read_with_and_without_a_byte_order_mark(String encoding) throws IOException {
        for (String mark : List.of("", "\uFEFF")) {
            Path file = Files.writeString(folder.resolve("t.json"), mark + text, Charset.forName(encoding));

            assertThat(ItfFile.read(file).decode(tossing)).isEqualTo(recording);
        }
    }

    @Test
    void the_states_may_come_first() {
        Map<String, Json> written = ((Json.Record) Json.parse("t.json", text)).members();
        Map<String, Json> reordered = new LinkedHashMap<>();
        List.of("states", "vars", "#meta").forEach(name -> reordered.put(name, written.get(name)));

        assertThat(ItfFile.parse("t.json", Json.record(reordered).compact()).decode(tossing))
                .isEqualTo(recording);
    }

    @Test
    void a_file_that_is_too_large_or_has_no_end_is_refused() throws IOException {
        Path large = folder.resolve("large.json");
        try (RandomAccessFile file = new RandomAccessFile(large.toFile(), "rw")) {
            file.setLength(TraceInputSource.MAX_BYTES + 1L);
        }

        assertThatThrownBy(() -> ItfFile.read(large))
                .isInstanceOf(MalformedFileException.class)
                .hasMessage(large + ":1:1: there are more than 256 MiB, the limit for a trace; record a shorter run");
        assertThatThrownBy(() -> ItfFile.read(Path.of("/dev/zero")))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageContaining("more than 64 MiB, the limit for a trace from a pipe or a device");
    }

    @Test
    void nesting_is_read_up_to_its_limit_and_refused_past_it() {
        assertThat(ItfFile.parse("t.json", nested(JsonReader.MAX_DEPTH - 7))
                        .decode(tossing)
                        .firstDifference(Trace.execute(tossing, recording.schedule())))
                .isPresent();
        assertThatThrownBy(() -> ItfFile.parse("t.json", nested(50_000)))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageContaining("past a limit of traces: Document nesting depth");
    }

    private String nested(int depth) {
        return text.replace("[\"p0\",true]", "[\"p0\"," + "[".repeat(depth) + "]".repeat(depth) + "]");
    }

    @Tag("medium")
    @Test
    void the_values_in_memory_together_are_limited() {
        assertThatThrownBy(() -> ItfFile.parse("t.json", "[" + "0,".repeat(JsonReader.MAX_VALUES) + "0]"))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageEndingWith("values in one state or outside the states, which is the limit");
    }
}
