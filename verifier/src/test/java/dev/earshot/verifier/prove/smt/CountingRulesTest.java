package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Shadowed.DECIDED;
import static dev.earshot.verifier.logic.formula.Shadowed.FLAG;
import static dev.earshot.verifier.logic.formula.Shadowed.HO;
import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.div;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mod;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.z3.Context;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.smt.script.ClauseDerivation;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.prove.smt.strategy.SequentPreprocessing;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Counts over positions and double counting: each claim is proved and derived, and fails if it is off by one. */
@ExtendWith(Z3OptionsReset.class)
class CountingRulesTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Var R = Var.fresh("r", Sort.PID);
    private static final Term SEAT = apply(Function.POSITION, Q);
    private static final Term OWN = apply(Function.POSITION, P);
    private static final Term TWO = integer(2);
    private static final Term THREE = integer(3);
    private static final Term EVEN = eq(mod(SEAT, TWO), integer(0));
    private static final Function SEEN = HO.as("seen", Role.STATE);

    private static final List<ProofStrategy> RULES = ProofStrategy.TABLE.stream()
            .filter(it -> it.form() == SequentPreprocessing.NORMAL)
            .toList();

    private final Prover prover = new Prover(Settings.USUAL);

    /** True for 0, and false for 1. */
    private static Named<UnaryOperator<Term>> claim(String name, UnaryOperator<Term> withSlack) {
        return Named.of(name, withSlack);
    }

    private static Term majority(Term member, Term of, Term slack) {
        return lt(of, add(mul(2, count(Q, member)), slack));
    }

    static Stream<Named<UnaryOperator<Term>>> claims() {
        Term first = and(EVEN, apply(FLAG, Q));
        Term second = and(EVEN, apply(DECIDED, Q));
        Term evens = div(add(n(), integer(1)), TWO);
        return Stream.of(
                claim("odd seats", k -> eq(count(Q, not(EVEN)), div(add(n(), k), TWO))),
                claim(
                        "shifted seats",
                        k -> le(add(mul(2, count(Q, eq(mod(add(SEAT, THREE), TWO), integer(0)))), k), n())),
                claim("first half", k -> eq(count(Q, lt(SEAT, div(n(), TWO))), div(add(n(), k), TWO))),
                claim("rows", k -> forAll(P, le(add(count(Q, eq(div(SEAT, THREE), div(OWN, THREE))), k), THREE))),
                claim(
                        "columns",
                        k -> forAll(P, le(div(add(n(), k), THREE), count(Q, eq(mod(SEAT, THREE), mod(OWN, THREE)))))),
                claim(
                        "majorities of a column meet",
                        k -> implies(
                                and(majority(first, evens, k), majority(second, evens, k)),
                                exists(Q, and(first, second)))),
                claim(
                        "a majority hears somebody",
                        k -> implies(
                                forAll(P, majority(apply(HO, P, Q), n(), k)),
                                exists(P, majority(apply(HO, Q, P), n(), integer(0))))),
                claim(
                        "two rounds of majorities have a kernel",
                        k -> implies(
                                forAll(P, and(majority(apply(HO, P, Q), n(), k), majority(apply(SEEN, P, Q), n(), k))),
                                exists(R, forAll(P, exists(Q, and(apply(HO, P, Q), apply(SEEN, Q, R))))))));
    }

    @Test
    void half_of_the_seats_are_even() {
        assertSharp(k -> le(add(n(), k), mul(2, count(Q, EVEN))));
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("claims")
    void the_rules_are_sharp(UnaryOperator<Term> claim) {
        assertSharp(claim);
    }

    private void assertSharp(UnaryOperator<Term> claim) {
        Sequent right = new Sequent("rule", List.of(), new Labelled("right", claim.apply(integer(0))));
        Sequent wrong = right.withGoal("wrong", claim.apply(integer(1)));
        ProofSearch search = prover.newSearch(units -> {});

        assertThat(proves(search, right)).isTrue();
        assertDerived(search.certificate());
        assertThat(prover.prove(wrong)).isInstanceOf(Outcome.Refuted.class);
        assertThat(proves(search, wrong)).isFalse();
    }

    private static boolean proves(ProofSearch search, Sequent sequent) {
        return RULES.stream().anyMatch(it -> it.appliesTo(sequent) && search.proves(sequent, it));
    }

    private void assertDerived(Certificate proof) {
        List<ClauseDerivation> derivations =
                ProofEvidence.of(prover, proof, UnaryOperator.identity()).derivations();
        assertThat(derivations).isNotEmpty().hasOnlyElementsOfType(ClauseDerivation.Steps.class);
        try (Context context = new Context()) {
            for (ClauseDerivation derivation : derivations) {
                for (String step : ((ClauseDerivation.Steps) derivation).scripts()) {
                    Solver solver = context.mkSimpleSolver();
                    solver.fromString(step);
                    assertThat(solver.check()).as(derivation.origin()).isEqualTo(Status.UNSATISFIABLE);
                }
            }
        }
    }
}
