package dev.earshot.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RecordingsTest {
    @Test
    void long_claims_get_file_names_that_fit_and_differ() {
        String first = Recordings.fileName("verify", "Vote", "long ".repeat(60) + "one");
        String second = Recordings.fileName("verify", "Vote", "long ".repeat(60) + "two");

        assertThat(first).hasSizeLessThan(200).endsWith(".itf.json").isNotEqualTo(second);
    }
}
