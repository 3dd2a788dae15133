package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.wire.BarMessage;
import dev.earshot.runtime.wire.CatchUpMessage;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.HelloTrailer;
import dev.earshot.runtime.wire.LookupMessage;
import dev.earshot.runtime.wire.SenderJournalPosition;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.lockstep.Protocol;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Journals and frames of an algorithm with mutable fields and of two sequences, as WriteStates.java left them. Much of
 * their states is Earshot's own, so these tests fail if the name of an internal class is stored. The frames of wire 4 are
 * those of WriteBar.java.
 */
class FrozenStatesTest {
    private static final Path CLASSES = FrozenRelease.SEVENTH.file("classes.jar");

    @TempDir
    Path folder;

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"mutable", "sequence", "onestep"})
    void instances_that_were_cut_off_in_each_round_resume_to_the_results_that_their_release_gave(String group)
            throws Exception {
        Path journals = FrozenRelease.SEVENTH.unpack("journals.zip", group, folder);

        assertThat(FrozenRelease.run(CLASSES, "Resuming", journals))
                .isEqualTo(FrozenRelease.SEVENTH.returned("Resuming").stream()
                        .filter(line -> line.startsWith(group))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mutable", "sequence", "onestep"})
    void frames_are_written_to_the_same_bytes_and_their_hellos_have_the_identity_of_today(String group)
            throws Exception {
        Path frames =
                FrozenRelease.SEVENTH.unpack("journals.zip", group, folder).resolve("frames.hex");
        List<Frame.Part> parts = new ArrayList<>();
        try (URLClassLoader loader = FrozenRelease.loader(CLASSES)) {
            Protocol<?> protocol = (Protocol<?>) loader.loadClass("library.Resuming")
                    .getMethod("protocol", String.class)
                    .invoke(null, group);
            Wire wire = new Wire(group, 3, 1, protocol, Integer.class, false);
            for (String hex : Files.readAllLines(frames)) {
                Frame frame = wire.read(HexFormat.of().parseHex(hex), (from, token) -> true);

                assertThat(HexFormat.of().formatHex(bytes(wire, frame))).isEqualTo(hex);
                parts.addAll(frame.parts());
            }

            assertThat(parts).hasAtLeastOneElementOfType(Frame.Messages.class);
            assertThat(parts)
                    .filteredOn(HelloTrailer.class::isInstance)
                    .map(part -> withoutClassFiles(((HelloTrailer) part).identity()))
                    .containsOnly(withoutClassFiles(wire.own()));
        }
    }

    @Test
    void the_frames_that_admit_a_new_incarnation_are_written_to_the_same_bytes() throws Exception {
        Path journals = FrozenGroup.BARRED.unpack(FrozenRelease.EIGHTH, folder);
        Wire wire = new Wire("barred", 3, 2, FrozenGroup.BARRED.protocol(), Integer.class, false);
        List<Frame.Part> parts = new ArrayList<>();
        for (String file : List.of("frames-p1.hex", "frames-p2.hex")) {
            for (String hex : Files.readAllLines(journals.resolve(file))) {
                Frame frame = wire.read(HexFormat.of().parseHex(hex), (from, token) -> true);

                assertThat(HexFormat.of().formatHex(bytes(wire, frame))).isEqualTo(hex);
                parts.addAll(frame.parts());
            }
        }

        assertThat(parts)
                .hasAtLeastOneElementOfType(BarMessage.Request.class)
                .hasAtLeastOneElementOfType(BarMessage.Page.class)
                .hasAtLeastOneElementOfType(CatchUpMessage.InGroup.class)
                .hasAtLeastOneElementOfType(LookupMessage.Question.class)
                .hasAtLeastOneElementOfType(LookupMessage.Answer.class);
    }

    private static byte[] bytes(Wire wire, Frame frame) {
        ByteWriter out = new ByteWriter();
        if (frame.parts().get(0) instanceof SenderJournalPosition stamp) {
            Wire.writeHeader(frame.from(), frame.token(), stamp, out);
        } else {
            Wire.writeHeader(frame.from(), frame.token(), out);
        }
        frame.parts().stream()
                .filter(part -> !(part instanceof SenderJournalPosition))
                .forEach(part -> wire.write(part, out));
        return out.take();
    }

    /** Another compiler makes other class files of the catalogue, and members only note that. */
    private static Map<String, String> withoutClassFiles(Identity identity) {
        Map<String, String> entries = new HashMap<>(identity.entries());
        // the constants are compared only beside equal class files, and only if both sides state them
        entries.keySet().removeAll(Set.of("classes", "text", "constants"));
        // these hellos are older than the hash of instructions
        entries.keySet().removeAll(Set.of("instructions-1", "methods-1", "fields-1"));
        return entries;
    }
}
