package dev.earshot.runtime.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.ArchivedResults;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No flipped bit in an archive of format 5 hides a result, or is rewritten into a sound archive. The frozen file has the
 * results "r1" to "r420" from seven commits. Beside it is the archive's part of the checkpoint, without logged writes.
 */
class Format5ArchiveTest {
    private static final int RESULTS = 420;

    @TempDir
    Path folder;

    private byte[] sound;

    @BeforeEach
    void unpack() throws IOException {
        FrozenArchiveTest.unpack("format-5-archive.zip", folder);
        sound = Files.readAllBytes(folder.resolve("results"));
    }

    @Tag("medium")
    @Test
    void a_bit_anywhere_gives_all_results_or_is_damage() throws IOException {
        assertThat(refusals(bits(101))).isGreaterThan(300);
    }

    @Tag("heavy")
    @Test
    void so_does_every_fifth_bit() throws IOException {
        assertThat(refusals(bits(5))).isGreaterThan(6000);
    }

    @Tag("medium")
    @Test
    void so_does_each_bit_of_the_name_and_the_root_of_the_map() throws IOException {
        String text = new String(sound, ISO_8859_1);
        IntStream bits = Stream.of("name.results", "root.2")
                .flatMapToInt(key -> IntStream.range(0, 8 * 40).map(bit -> 8 * text.lastIndexOf(key) + bit));

        assertThat(refusals(bits)).isGreaterThan(200);
    }

    /** The positions are those of the root of the commit before, and of the first leaf of the last commit. */
    @ParameterizedTest
    @ValueSource(strings = {"180000028cb", "1c000005c4e"})
    void a_root_that_leads_to_another_whole_page_is_damage(String position) throws IOException {
        String text = new String(sound, ISO_8859_1).replace("1c0000028cd", position);
        Files.write(folder.resolve("results"), text.getBytes(ISO_8859_1));

        assertThat(givesAll("the root is " + position, true)).isFalse();
    }

    /** It passes quickly over the padding. */
    private IntStream bits(int stride) {
        return IntStream.iterate(0, bit -> bit < 8 * sound.length, bit -> bit + (sound[bit / 8] == 0 ? 9 : 1) * stride);
    }

    /** What a reader refuses, a member must not rewrite. */
    private int refusals(IntStream bits) throws IOException {
        int refused = 0;
        for (int bit : bits.toArray()) {
            byte[] damaged = sound.clone();
            damaged[bit / 8] ^= (byte) (1 << (bit % 8));
            Files.write(folder.resolve("results"), damaged);
            String trial = "bit " + bit + " is flipped";
            if (!givesAll(trial, false)) {
                refused++;
                assertThat(givesAll(trial, true)).isFalse();
                assertThat(folder.resolve("results.next")).doesNotExist();
            }
        }
        return refused;
    }

    private boolean givesAll(String trial, boolean rewrites) throws IOException {
        try (ResultArchive archive = new ResultArchive(
                StorageVolume.of(folder),
                rewrites ? any -> new byte[0] : null,
                bytes -> new String(bytes, ISO_8859_1))) {
            archive.openFormat5(Files.readAllBytes(folder.resolve("checkpoint")));
            ArchivedResults results = archive.of(0);
            assertThat(results.size()).as("results when %s", trial).isEqualTo(RESULTS);
            assertThat(LongStream.rangeClosed(1, RESULTS).filter(i -> !("r" + i).equals(results.get(i))))
                    .as("wrong results when %s", trial)
                    .isEmpty();
            return true;
        } catch (RefusedException e) {
            assertThat(e).as(trial).hasMessageContaining("the file results in " + folder + " is damaged");
            return false;
        }
    }
}
