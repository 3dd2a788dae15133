package dev.earshot.verifier.prove.reduction.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Of a loop that is written out, only the index that fails is a reason for the failure. */
class LoopFormulasTest {
    private static Term at(String array, int index) {
        return Terms.apply(Function.of(array, List.of(Sort.INT), Sort.BOOL, Role.STATE), Terms.integer(index));
    }

    private static Term passes(int index) {
        return Terms.implies(at("learnt", index), at("agrees", index));
    }

    private static Term fails(int index) {
        return Terms.and(at("learnt", index), Terms.not(at("agrees", index)));
    }

    @Test
    void the_indices_before_the_first_failure_are_no_reasons() {
        Term third = Terms.not(Terms.and(passes(0), passes(1), fails(2)));
        Apply loop = (Apply) Terms.and(Terms.not(fails(0)), Terms.not(Terms.and(passes(0), fails(1))), third);

        assertThat(new LoopFormulas().deciding(loop, third))
                .containsExactly(Terms.not(at("learnt", 2)), at("agrees", 2));
    }

    @Test
    void a_condition_that_no_earlier_operand_tests_stays_a_reason() {
        Term second = Terms.not(Terms.and(passes(2), fails(1)));
        Apply loop = (Apply) Terms.and(Terms.not(fails(0)), second);

        assertThat(new LoopFormulas().deciding(loop, second)).containsExactly(second);
    }
}
