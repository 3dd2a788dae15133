package dev.earshot.runtime.progress;

import static dev.earshot.runtime.progress.RuntimeRule.EARLY_TELLING;
import static dev.earshot.runtime.progress.RuntimeRule.FALLBACK;
import static dev.earshot.runtime.progress.RuntimeRule.QUIET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.Synchroniser;
import dev.earshot.runtime.policy.TimeoutPolicy;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleSetTest {
    private static String words(String text) {
        return Stream.of(RuntimeRule.values())
                .filter(RuleSet.parse(text)::has)
                .map(RuntimeRule::word)
                .collect(Collectors.joining(" "));
    }

    @Test
    void the_rows_that_stored_studies_name_never_change() {
        assertThat(words("0.8")).isEqualTo("telling quiet fallback early-telling majority-pace memory flow-control");
        assertThat(words("default@0.11")).isEqualTo(words("0.8") + " sideline silence");
        assertThat(words("plain")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "0.5, 'the rules 0.5 were removed in 0.10.0; use default', default",
        "default@0.10 - quiet, 'the rules default@0.10 were removed in 0.11.0; use default', default - quiet",
        "0.7 - window - memory, the rules 0.7 were removed, default - memory",
        "0.8 + window - flow-control, have flow-control on in its place, 0.8",
        "0.7 - flow-control, the rules 0.7 were removed, default",
        "plain + telling - grace, the rule grace is always on, plain + telling"
    })
    void removed_rules_are_refused_with_their_replacement_unless_they_are_stored(
            String text, String advice, String stored) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse(text))
                .withMessageContaining(advice);
        assertThat(RuleSet.parseStored(text).text()).isEqualTo(stored);
    }

    @Test
    void a_switch_that_asks_for_what_always_holds_changes_nothing() {
        assertThat(RuleSet.parse("plain + quiet + finish-phase - window")).isEqualTo(RuleSet.PLAIN.with(QUIET));
    }

    @Test
    void single_rules_are_switched_from_left_to_right() {
        assertThat(RuleSet.parse("0.8 - early-telling -quiet"))
                .isEqualTo(RuleSet.RELEASE_0_8.without(EARLY_TELLING, QUIET));
        assertThat(RuleSet.parse("plain+fallback - quiet + quiet")).isEqualTo(RuleSet.PLAIN.with(FALLBACK, QUIET));
    }

    @Test
    void the_default_rules_are_called_default() {
        assertThat(RuleSet.parse("default")).isEqualTo(RuleSet.DEFAULT);
        assertThat(RuleSet.parse("default - quiet")).isEqualTo(RuleSet.DEFAULT.without(QUIET));
        assertThat(words("default - sideline - silence")).isEqualTo(words("0.8"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse("defaults"))
                .withMessage("'defaults' is not understood");
    }

    @Test
    void a_pinned_text_names_the_row_of_the_default() {
        assertThat(Stream.of("default", "default-quiet", "default@0.10 - quiet", "0.8")
                        .map(RuleSet::pinned))
                .containsExactly("default@0.11", "default@0.11-quiet", "default@0.10 - quiet", "0.8");
    }

    @Test
    void a_wrong_text_is_refused_with_the_part_that_is_wrong() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse("0.4"))
                .withMessage("'0.4' is not understood");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse("0.8 quiet"))
                .withMessage("'quiet' is not + or - and a rule");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse("0.8 - fall"))
                .withMessageStartingWith("there is no rule 'fall' among telling, quiet, fallback, ");
    }

    @Test
    void a_policy_keeps_its_rules_under_a_synchroniser_and_with_other_timeouts() {
        RoundPolicy plain = RuleSet.PLAIN.over(RoundPolicy.of(TimeoutPolicy.never()));

        assertThat(RuleSet.of(plain.withTimeouts(TimeoutPolicy.never()))).isEqualTo(RuleSet.PLAIN);
        assertThat(RuleSet.of(plain.withSynchroniser(process -> Synchroniser.broadcast())))
                .isEqualTo(RuleSet.PLAIN);
        assertThat(RuleSet.of(RoundPolicy.of(TimeoutPolicy.never()))).isEqualTo(RuleSet.DEFAULT);
    }

    @Test
    void other_rules_replace_those_of_a_policy() {
        RoundPolicy policy = RoundPolicy.of(TimeoutPolicy.never());
        RoundPolicy other = Policies.withRules(policy, "0.8 - memory");

        assertThat(RuleSet.of(other)).isEqualTo(RuleSet.RELEASE_0_8.without(RuntimeRule.MEMORY));
        assertThat(Policies.withRules(other, RuleSet.DEFAULT.row())).isEqualTo(policy);
    }
}
