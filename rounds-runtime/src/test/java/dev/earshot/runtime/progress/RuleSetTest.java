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

class RuleSetTest {
    private static String words(String text) {
        return Stream.of(RuntimeRule.values())
                .filter(RuleSet.parse(text)::has)
                .map(RuntimeRule::word)
                .collect(Collectors.joining(" "));
    }

    @Test
    void the_rows_that_stored_studies_name_never_change() {
        assertThat(words("0.5")).isEqualTo("telling quiet");
        assertThat(words("0.6"))
                .isEqualTo(
                        "telling quiet fallback early-telling synchronous-rounds liar-quorums retention unlearned-waits");
        assertThat(words("0.7"))
                .isEqualTo(words("0.6") + " timed-at-once late-repeats grace majority-pace memory window");
        assertThat(words("0.8")).isEqualTo(words("0.7").replace("window", "flow-control finish-phase"));
        assertThat(words("default@0.10")).isEqualTo(words("0.8") + " sideline");
        assertThat(words("plain")).isEqualTo("synchronous-rounds liar-quorums retention unlearned-waits");
    }

    @Test
    void single_rules_are_switched_from_left_to_right() {
        assertThat(RuleSet.parse("0.6 - early-telling -quiet"))
                .isEqualTo(RuleSet.RELEASE_0_6.without(EARLY_TELLING, QUIET));
        assertThat(RuleSet.parse("0.5+fallback - quiet + quiet")).isEqualTo(RuleSet.RELEASE_0_5.with(FALLBACK));
    }

    @Test
    void the_default_rules_are_called_default() {
        assertThat(RuleSet.parse("default")).isEqualTo(RuleSet.DEFAULT);
        assertThat(RuleSet.parse("default - quiet")).isEqualTo(RuleSet.DEFAULT.without(QUIET));
        assertThat(words("default - sideline")).isEqualTo(words("0.8"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse("defaults"))
                .withMessage("'defaults' is not understood");
    }

    @Test
    void a_pinned_text_names_the_row_of_the_default() {
        assertThat(Stream.of("default", "default-quiet", "default@0.10 - quiet", "0.8")
                        .map(RuleSet::pinned))
                .containsExactly("default@0.10", "default@0.10-quiet", "default@0.10 - quiet", "0.8");
    }

    @Test
    void a_wrong_text_is_refused_with_the_part_that_is_wrong() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse("0.4"))
                .withMessage("'0.4' is not understood");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse("0.6 quiet"))
                .withMessage("'quiet' is not + or - and a rule");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RuleSet.parse("0.6 - fall"))
                .withMessageStartingWith("there is no rule 'fall' among telling, quiet, fallback, ");
    }

    @Test
    void the_rules_travel_with_the_timeouts_also_under_a_synchroniser() {
        RoundPolicy plain = RoundPolicy.of(RuleSet.PLAIN.over(TimeoutPolicy.never()));

        assertThat(RuleSet.of(plain)).isEqualTo(RuleSet.PLAIN);
        assertThat(RuleSet.of(plain.withSynchroniser(process -> Synchroniser.broadcast())))
                .isEqualTo(RuleSet.PLAIN);
        assertThat(RuleSet.of(RoundPolicy.of(TimeoutPolicy.never()))).isEqualTo(RuleSet.DEFAULT);
    }

    @Test
    void other_rules_replace_those_of_a_policy() {
        RoundPolicy policy = RoundPolicy.of(TimeoutPolicy.never());
        RoundPolicy other = Policies.withRules(policy, "0.7 - window");

        assertThat(RuleSet.of(other)).isEqualTo(RuleSet.RELEASE_0_7.without(RuntimeRule.WINDOW));
        assertThat(Policies.withRules(other, RuleSet.DEFAULT.row())).isEqualTo(policy);
    }
}
