package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExploreAccountTest {
    @TempDir
    Path folder;

    private Ran explore(Class<?> type, String options) {
        return Ran.in(folder, ("explore " + type.getName() + " --n 2 " + options).split(" ", 0));
    }

    @Test
    void without_claims_every_mode_and_format_says_so() {
        for (String mode : List.of("--rounds 1", "--needed", "--inductive", "--again majority")) {
            for (String format : List.of("text", "json", "junit", "html")) {
                Ran ran = explore(ExploredFixtures.Unclaimed.class, mode + " --format " + format);

                assertThat(ran.out()).as("%s as %s", mode, format).contains("NOTHING CLAIMED");
                assertThat(ran.exit()).isEqualTo(3);
            }
        }
    }

    @Test
    void definedness_alone_can_be_asked_for() {
        assertThat(explore(ExploredFixtures.Unclaimed.class, "--claim definedness")
                        .exit())
                .isZero();
    }

    @Test
    void a_verdict_names_the_rounds_that_it_is_limited_to() {
        for (String options :
                List.of("--inductive", "--format text", "--format json", "--format junit", "--format html")) {
            Ran ran = explore(ExploredFixtures.Limited.class, options);

            assertThat(ran.out()).as(options).contains("in Step");
            assertThat(ran.exit()).isZero();
        }
    }

    @Test
    void a_termination_that_ends_does_not_hide_a_false_claim() {
        for (String format : List.of("text", "json", "junit", "html")) {
            Ran ran = explore(ExploredFixtures.EndsWrongly.class, "--again majority --format " + format);

            assertThat(ran.out()).as(format).contains("stays zero");
            assertThat(ran.exit()).isEqualTo(1);
        }
        assertThat(explore(ExploredFixtures.EndsWrongly.class, "--again majority --claim ends")
                        .exit())
                .isZero();
    }

    @Tag("medium")
    @Test
    void reading_the_code_obeys_the_budget() {
        assertThat(explore(ExploredFixtures.Branching.class, "--budget time=1s").exit())
                .isEqualTo(2);
    }
}
