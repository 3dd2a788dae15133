package dev.earshot.verifier.prove.cache;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProverCodeTest {
    @Test
    void the_fingerprint_of_the_prover_is_the_same_every_time() {
        assertThat(ProverCode.fingerprint()).isPresent().isEqualTo(ProverCode.fingerprint());
    }

    @Test
    void a_byte_anywhere_in_a_jar_changes_its_checksums() {
        int length = (2 << 16) + 5;
        byte[] usual = ProverCode.checksums(new byte[length]);
        for (int at : new int[] {0, (1 << 16) - 1, 1 << 16, 2 << 16, length - 1}) {
            byte[] changed = new byte[length];
            changed[at] = 1;
            assertThat(ProverCode.checksums(changed)).as("at %d", at).isNotEqualTo(usual);
        }
        assertThat(ProverCode.checksums(new byte[length + 1])).isNotEqualTo(usual);
    }
}
