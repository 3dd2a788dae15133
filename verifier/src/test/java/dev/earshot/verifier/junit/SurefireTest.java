package dev.earshot.verifier.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real versions of Surefire run in {@code .ci/builds}. */
class SurefireTest {
    @ParameterizedTest
    @CsvSource({"'', true", "2.22.2, true", "3.0.0-M5, true", "3.5.3, true", "3.6.0, false", "3.10.1, false"})
    void only_a_known_version_from_3_6_on_gets_files_as_sources(String version, boolean loses) {
        assertThat(Surefire.losesFailures(version)).isEqualTo(loses);
    }

    @Test
    void tests_of_one_name_get_different_methods() {
        String name = "Vote.50% of #1 (ü)";

        assertThat(Surefire.uniqueMethod(name).getFragment()).isEqualTo(name + "()");
        assertThat(Surefire.uniqueMethod(name).getFragment()).isEqualTo(name + " [2]()");
    }
}
