package dev.earshot.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class JavaSourceRenamerTest {
    @Test
    void code_links_and_commands_are_renamed_and_citations_and_strings_are_not() {
        JavaSourceRenamer source = new JavaSourceRenamer("""
                package old.place;
                /** As {@link
                 * BenOr}, see {@link Paxos#x} and {@link Round}: "Paxos made simple"; earshot sample Paxos. */
                // region all
                class Paxos { char c = '"'; Paxos p; String s = "Paxos \\" // Paxos"; PaxosLike l; }
                    // endregion
                """);

        assertThat(source.copy("org.example", Map.of("Paxos", "Mine"))).isEqualTo("""
                package org.example;
                /** As {@code
                 * BenOr}, see {@link Mine#x} and {@link Round}: "Paxos made simple"; earshot sample Mine. */
                class Mine { char c = '"'; Mine p; String s = "Paxos \\" // Paxos"; PaxosLike l; }
                """);
        assertThat(source.words()).contains("PaxosLike").doesNotContain("Round");
    }
}
