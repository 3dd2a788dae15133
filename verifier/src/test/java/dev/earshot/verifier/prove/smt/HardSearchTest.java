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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One hard search of small groups does not hold up a verification. */
class HardSearchTest {
    private static final int N = 12;
    private static final long UNITS = 200_000;

    @Tag("medium")
    @Test
    void valid_goals_that_are_too_hard_use_less_than_one_budget_and_a_false_one_is_still_refuted() {
        Settings settings = new Settings(Settings.USUAL.attempts(), new Effort(UNITS, UNITS), N, N, N);
        Sequent wrong = new Sequent("wrong", List.of(), new Labelled("wrong", Terms.lt(Terms.n(), Terms.integer(2))));

        List<SmallGroups> hard = new Prover(settings).searched(List.of(pigeonhole("f"), pigeonhole("g")), N);
        List<SmallGroups> mixed = new Prover(settings).searched(List.of(pigeonhole("f"), wrong), N);

        assertThat(hard).allMatch(it -> it.held().isEmpty() && it.refuted().isEmpty());
        assertThat(hard.stream().mapToLong(SmallGroups::effort).sum()).isLessThan(UNITS);
        assertThat(mixed.get(1).refuted()).isPresent();
    }

    /** An injective function on the processes is surjective. */
    private static Sequent pigeonhole(String name) {
        Function f = Function.of(name, List.of(Sort.PID), Sort.PID, Role.STATE);
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term injective = Terms.forAll(
                List.of(p, q), Terms.implies(Terms.eq(Terms.apply(f, p), Terms.apply(f, q)), Terms.eq(p, q)));
        Term surjective = Terms.forAll(q, Terms.exists(p, Terms.eq(Terms.apply(f, p), q)));
        return new Sequent(name, List.of(), new Labelled(name, Terms.implies(injective, surjective)));
    }
}
