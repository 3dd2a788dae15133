package dev.earshot.verifier.smt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroundingTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Function FLAG = Function.of("flag", List.of(Sort.PID), Sort.BOOL, Role.STATE);

    @Test
    void writing_a_formula_out_ends_when_the_solver_is_cancelled() {
        Term all = Terms.forAll(P, Terms.apply(FLAG, P));
        SearchDomains domains = SearchDomains.of(new Sequent("flags", List.of(), new Labelled("all", all)), 3);
        Z3 z3 = new Z3();

        String outcome = z3.unlessCancelled("ended", context -> {
            Grounding grounding =
                    new Grounding(context, domains.structure(), Map.of(), domains, false, z3::isCancelled);
            z3.cancel();
            return grounding.proposition(all).toString();
        });

        assertThat(outcome).isEqualTo("ended");
    }
}
