package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlikenessTest {
    private final Alikeness alikeness = new Alikeness();

    private static Function state(String name) {
        return Function.of(name, List.of(Sort.PID), Sort.INT, Role.STATE);
    }

    private static Term everywherePositive(Function function, Var p) {
        return Terms.forAll(p, Terms.lt(Terms.integer(0), Terms.apply(function, p)));
    }

    private static Term everywherePositive(Function function) {
        return everywherePositive(function, Var.fresh("p", Sort.PID));
    }

    @Test
    void bound_variables_do_not_tell_terms_apart() {
        assertThat(alikeness.of(everywherePositive(state("x")), everywherePositive(state("x"))))
                .isTrue();
    }

    @Test
    void terms_that_print_alike_are_told_apart() {
        Term initially = everywherePositive(Tense.INITIAL.of(state("x")));
        Term now = everywherePositive(state("x0"));

        assertThat(initially).hasToString(now.toString());
        assertThat(alikeness.of(initially, now)).isFalse();
    }

    @Test
    void free_variables_tell_terms_apart() {
        Var p = Var.fresh("p", Sort.PID);
        Var other = Var.fresh("p", Sort.PID);
        Term one = Terms.lt(Terms.apply(state("x"), p), Terms.apply(state("y"), other));
        Term same = Terms.lt(Terms.apply(state("x"), p), Terms.apply(state("y"), other));
        Term swapped = Terms.lt(Terms.apply(state("x"), other), Terms.apply(state("y"), p));

        assertThat(alikeness.of(one, same)).isTrue();
        assertThat(alikeness.of(one, swapped)).isFalse();
    }
}
