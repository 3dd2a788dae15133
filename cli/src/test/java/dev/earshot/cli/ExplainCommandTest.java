package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainCommandTest {
    @TempDir
    Path folder;

    @Tag("medium")
    @Test
    void where_nothing_is_assumed_nothing_is_weakened() {
        Ran ran = Ran.in(folder, "explain", "OneThirdRule", "--weaken");

        assertThat(ran.out())
                .contains("it assumes nothing of heard-of sets", "RESULT needed=0 needless=0 unknown=0 weakened=0");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void claims_are_named_for_weakening_only() {
        Ran ran = Ran.in(folder, "explain", "FloodMin", "--claim", "agreement");

        assertThat(ran.err()).isEqualTo("error: --claim needs --weaken or --guards\n");
        assertThat(ran.exit()).isEqualTo(3);
    }

    @Test
    void one_question_is_asked_at_a_time() {
        Ran ran = Ran.in(folder, "explain", "FloodMin", "--guards", "--late");

        assertThat(ran.err()).isEqualTo("error: --weaken, --guards and --late cannot be combined; give one of them\n");
    }

    @Test
    void a_round_that_is_not_proved_to_bear_late_messages_is_undecided() {
        Ran ran = Ran.in(folder, "explain", "OneThirdRule", "--late", "--no-infer");

        assertThat(ran.out())
                .contains("Vote: UNKNOWN, no proof of \"a decision has two thirds behind it\" after round Vote");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Tag("slow")
    @Test
    void a_send_that_throws_in_a_random_state_does_not_end_the_comparison() {
        Ran ran = Ran.in(folder, "explain", "CentralLock", "--late");

        assertThat(ran.out()).contains("Tell: may be heard late, PROVED for all n", "RESULT late=1 unknown=1");
    }

    /** Late messages can show a majority for a copy that its holders have since left behind. */
    @Test
    @Tag("heavy")
    void a_claim_about_a_present_majority_does_not_bear_late_messages() {
        Ran ran = Ran.in(folder, "explain", "GossipCounter", "--late");

        assertThat(ran.out()).contains("Gossip: UNKNOWN", "is the copy of a majority", "RESULT late=0 unknown=1");
    }

    @Test
    @Tag("heavy")
    void a_counter_that_gossips_maps_bears_late_messages() throws IOException {
        String source = Files.readString(Repository.root()
                        .resolve("protocols/src/main/java/dev/earshot/protocols/gossip/GossipCounter.java"))
                .replace("GossipCounter", "LateCounter")
                .replace("&& 2 * before.count(q -> q.counts.equals(p.counts)) > before.n()", "");
        Path classes = Javac.compiled(folder, "dev.earshot.protocols.gossip.LateCounter", source);

        Ran ran = Ran.in(folder, "explain", "LateCounter", "--late", "--classpath", classes.toString());

        assertThat(ran.out())
                .contains(
                        "Gossip: may be heard late, PROVED for all n",
                        "counts only grows",
                        "note: executed 600 random runs",
                        "RESULT late=1 unknown=0 runs=600");
    }
}
