package dev.earshot.verifier.counterexample.runs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RunSearchPlanEntryTest {
    @Test
    void each_search_has_a_name_of_its_own() {
        assertThat(RunSearchPlanEntry.TABLE)
                .extracting(RunSearchPlanEntry::name)
                .startsWith("first/explicit/first-phases")
                .doesNotHaveDuplicates();
    }
}
