package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.transition.RoundRelation;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Algorithms that are written with loops, tallies or streams are proved with their usual invariants. */
class FoldProofsTest {
    static Stream<Class<?>> variants() {
        return Stream.<Class<?>>of(OneThirdRuleVariants.class, LastVotingVariants.class)
                .flatMap(family -> Arrays.stream(family.getClasses()).filter(family::isAssignableFrom));
    }

    @ParameterizedTest
    @MethodSource("variants")
    void the_fold_becomes_the_operator_of_the_mailbox(Class<?> variant) {
        RoundRelation round = Reader.create()
                .read(Protocol.of(variant, Map.of()))
                .orElseThrow()
                .rounds()
                .get(0);

        assertThat(round.operators().get(0).kind())
                .isEqualTo(
                        OneThirdRuleVariants.class.isAssignableFrom(variant)
                                ? MailboxOperator.Kind.SMALLEST_MOST_OFTEN
                                : MailboxOperator.Kind.ARG_MAX);
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("variants")
    void all_claims_are_proved(Class<?> variant) {
        Report report = ToyBudget.verifier(50).verify(Protocol.of(variant, Map.of()));

        assertThat(report.claims())
                .isNotEmpty()
                .allSatisfy(
                        claim -> assertThat(claim.verdict()).as(claim.name()).isInstanceOf(Verdict.Proved.class));
    }
}
