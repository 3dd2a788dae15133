package dev.earshot.verifier.prove.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ExtremesTest {
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Clause ABOUT_X = new Clause(
            "state", List.of(P), Terms.le(Terms.integer(0), Terms.apply(X, P)), List.of(List.of(Terms.apply(X, P))));
    private static final Term SOMEBODY = Terms.exists(P, Terms.eq(Terms.apply(X, P), Terms.integer(1)));

    /** In how many random groups some process is such as a clause says. */
    private static int holding(UnaryOperator<Term> change) {
        int holding = 0;
        for (long seed = 0; seed < 50; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int n = 1 + random.nextInt(4);
            Structure.Builder group = Structure.of(n);
            for (int p = 0; p < n; p++) {
                group.set(X, List.of(new Value.Process(p)), new Value.Int(random.nextInt(3)));
            }
            Structure structure = group.build();
            for (Clause clause : Extremes.of(List.of(ABOUT_X), SOMEBODY)) {
                Term said = Terms.forAll(clause.variables(), change.apply(clause.matrix()));
                Function extreme = Rewriting.functions(said).stream()
                        .filter(function -> function.role() == Role.SKOLEM)
                        .findFirst()
                        .orElseThrow();
                holding += structure.domain(Sort.PID).stream()
                                .anyMatch(process -> Evaluator.holds(
                                        said,
                                        structure.toBuilder()
                                                .set(extreme, process)
                                                .build()))
                        ? 1
                        : 0;
            }
        }
        return holding;
    }

    @Test
    void every_group_has_a_process_with_the_least_value_and_one_with_the_greatest() {
        assertThat(holding(UnaryOperator.identity())).isEqualTo(100);
    }

    @Test
    void one_that_is_beyond_all_values_its_own_too_is_caught() {
        assertThat(holding(said -> Terms.lt(((Apply) said).argument(0), ((Apply) said).argument(1))))
                .isZero();
    }

    @Test
    void nothing_is_said_where_a_goal_asks_for_no_process() {
        assertThat(Extremes.of(List.of(ABOUT_X), Terms.forAll(P, Terms.eq(Terms.apply(X, P), Terms.integer(1)))))
                .isEmpty();
    }

    @Test
    void functions_that_share_a_name_have_extremes_of_their_own() {
        Term sum = Terms.add(Terms.apply(X, P), Terms.apply(X.as(X.name(), Role.INITIAL), P));
        Clause aboutBoth =
                new Clause("both", List.of(P), Terms.le(Terms.integer(0), sum), List.of(List.of(Terms.apply(X, P))));

        assertThat(Extremes.of(List.of(aboutBoth), SOMEBODY).stream()
                        .flatMap(clause -> Rewriting.functions(clause.matrix()).stream())
                        .filter(function -> function.role() == Role.SKOLEM))
                .hasSize(4)
                .doesNotHaveDuplicates();
    }
}
