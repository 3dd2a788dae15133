package dev.earshot.protocols.transcripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays the transcripts of one instance: events go in, and messages, timers and closings come out, each with its rule.
 *
 * <p>In a transcript, a line that begins with {@code #} is a comment, and an indented line is an effect. Every other line is a
 * command of {@link ScriptedGroup}. Rounds are counted from 0. {@code -Dgolden.update=true} rewrites the effects.
 */
class RoundTranscriptsTest {
    private static final Path FOLDER = Path.of("src/test/resources/transcripts");

    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void the_events_have_the_effects_that_the_transcript_shows(Path transcript) throws IOException {
        List<String> written = Files.readAllLines(transcript);

        List<String> replayed = replayed(written);

        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(transcript, String.join("\n", replayed) + "\n");
        } else {
            assertThat(String.join("\n", replayed)).isEqualTo(String.join("\n", written));
        }
    }

    private static List<String> replayed(List<String> transcript) {
        ScriptedGroup group = new ScriptedGroup();
        return transcript.stream()
                .filter(line -> !line.startsWith(" "))
                .flatMap(line -> line.isEmpty() || line.startsWith("#")
                        ? Stream.of(line)
                        : Stream.concat(
                                Stream.of(line), group.run(line).stream().map(effect -> "    " + effect)))
                .toList();
    }
}
