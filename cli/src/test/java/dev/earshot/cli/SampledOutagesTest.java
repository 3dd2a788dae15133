package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static dev.earshot.cli.ShardFixtures.rewrite;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.toy.ToyExpiringVotes;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
@Tag("medium")
class SampledOutagesTest {
    private static final String SAMPLE = "sample " + ToyExpiringVotes.class.getName() + " --n 3 --rounds 2000";

    @Test
    void votes_that_expire_are_refuted_unless_the_length_is_too_short(@TempDir Path folder) throws IOException {
        Ran usual = ran(folder, SAMPLE);
        Ran brief = ran(folder, SAMPLE + " --length 16");

        assertThat(usual.out())
                .startsWith("REFUTED  ToyExpiringVotes.agreement   n=3, 48 rounds (shrunk), executed\n")
                .containsPattern("rounds of steered phases and \\d+ rounds with long outages");
        assertThat(usual.exit()).isEqualTo(1);
        assertThat(brief.exit()).isZero();
    }

    @Test
    void a_merge_has_outages_unless_the_release_of_the_shards_had_none(@TempDir Path folder) throws IOException {
        ran(folder, SAMPLE + " --out o --shard 0/1");

        Ran current = ran(folder, "merge o");
        rewrite(
                folder.resolve("o/shards/sample-0-of-1.shard"),
                text -> text.replaceFirst("study\tEarshot\t.*", "study\tEarshot\t0.8.0"));
        Ran earlier = ran(folder, "merge o");

        assertThat(current.out()).contains("rounds with long outages");
        assertThat(earlier.out()).startsWith("SAMPLED 2000 rounds in 125 runs");
        assertThat(earlier.exit()).isZero();
    }
}
