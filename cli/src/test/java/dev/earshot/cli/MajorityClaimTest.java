package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class MajorityClaimTest {
    private static final String CLAIM = "decides by majority";

    @Tag("medium")
    @Test
    void verify_checks_it_only_if_it_is_selected(@TempDir Path folder) {
        assertThat(Ran.in(folder, "verify", "OneThirdRule", "--claim", CLAIM).out())
                .containsSubsequence("PROVED for all n", CLAIM, "refuted=0 unknown=0");
        assertThat(Ran.in(folder, "verify", "OneThirdRule", "--claim", "agreement")
                        .out())
                .contains("PROVED for all n")
                .doesNotContain(CLAIM);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"sample", "simulate"})
    void a_command_that_executes_runs_leaves_it_out_of_scope(String command, @TempDir Path folder) {
        assertThat(Ran.in(folder, command, "OneThirdRule", "--n", "3", "--format", "json")
                        .out())
                .containsIgnoringWhitespaces(
                        "\"name\": \"" + CLAIM + "\", \"kind\": \"majority\", \"status\": \"out_of_scope\"");
    }

    @Tag("medium")
    @Test
    void explore_says_that_it_has_not_checked_it(@TempDir Path folder) {
        assertThat(Ran.in(folder, "explore", "OneThirdRule", "--n", "3").out())
                .contains("note: not checked: \"decides by majority\", which needs verify")
                .containsOnlyOnce(CLAIM);
    }

    @Test
    void explore_refuses_to_be_asked_for_it(@TempDir Path folder) {
        assertThat(Ran.in(folder, "explore", "OneThirdRule", "--n", "3", "--claim", CLAIM)
                        .err())
                .isEqualTo("error: --claim: only verify checks \"decides by majority\"; run verify with it\n");
    }
}
