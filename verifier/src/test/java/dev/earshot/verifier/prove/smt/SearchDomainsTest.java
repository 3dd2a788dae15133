package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchDomainsTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Function TS = Function.of("ts", List.of(Sort.PID), Sort.INT, Role.STATE);

    private static Term withStampAbove(int bound) {
        return Terms.mul(24, Terms.count(P, Terms.lt(Terms.integer(bound), Terms.apply(TS, P))));
    }

    private static List<Long> stamps(Term goal) {
        return SearchDomains.of(new Sequent("stamps", List.of(), new Labelled("goal", goal)), 3)
                .range(TS);
    }

    @Test
    void the_fraction_of_a_threshold_adds_no_integers() {
        assertThat(stamps(Terms.lt(Terms.mul(23, Terms.n()), withStampAbove(0))))
                .endsWith(3L, 4L);
    }

    @Test
    void a_constant_inside_its_count_does() {
        assertThat(stamps(Terms.lt(Terms.mul(23, Terms.n()), withStampAbove(12))))
                .contains(12L, 13L);
    }

    @Test
    void so_does_a_factor_of_a_count_that_is_compared_with_a_field() {
        assertThat(stamps(Terms.forAll(P, Terms.lt(Terms.apply(TS, P), withStampAbove(0)))))
                .endsWith(24L, 25L);
    }
}
