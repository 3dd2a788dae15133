package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.z3.Context;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.smt.script.ClauseDerivation;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.prove.smt.strategy.StrategyApplicability;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Arguments about the counts of one mailbox are proved for all n, derived by the kernel, and sharp. */
@ExtendWith(Z3OptionsReset.class)
class ExactCountsTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);
    private static final Function HO = Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD);
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function TS = Function.of("ts", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function LIES = Function.of("lies", List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);
    private static final Function SAID = Function.of("said", List.of(Sort.PID, Sort.PID), Sort.INT, Role.ENVIRONMENT);
    private static final Term ME = apply(Function.of("me", List.of(), Sort.PID, Role.PARAMETER));
    private static final Term DECISION = constant("decision");
    private static final Term PICK = constant("pick");
    private static final Term LATEST = constant("latest");
    private static final Term Q1 = constant("q1");
    private static final Term Q2 = constant("q2");
    private static final Term F = constant("f");
    private static final Term HEARD = apply(HO, ME, Q);

    private static final List<ProofStrategy> BY_MODELS = ProofStrategy.TABLE.stream()
            .filter(it -> it.stage().isShort())
            .filter(it -> it.encoding().has(EncodingFeature.BY_MODELS) && it.scope() == StrategyApplicability.ANY)
            .toList();

    private final Prover prover = new Prover(Settings.USUAL);

    private static Term constant(String name) {
        return apply(Function.of(name, List.of(), Sort.INT, Role.PARAMETER));
    }

    private static Sequent picksTheDecision(Term... hypotheses) {
        List<Labelled> given = IntStream.range(0, hypotheses.length)
                .mapToObj(i -> new Labelled("hypothesis " + i, hypotheses[i]))
                .toList();
        return new Sequent("plurality", given, new Labelled("goal", eq(PICK, DECISION)));
    }

    private static Term latestFor(Term value) {
        return count(Q, and(HEARD, eq(apply(TS, Q), LATEST), eq(apply(X, Q), value)));
    }

    /** The rule of Fast Paxos, with quorums that are too small by so many. */
    private static Sequent mostFrequentOfTheLatest(int lacking) {
        Term supports = or(lt(LATEST, apply(TS, Q)), and(eq(apply(TS, Q), LATEST), eq(apply(X, Q), DECISION)));
        return picksTheDecision(
                lt(mul(2, n()), add(Q1, mul(2, Q2), integer(lacking))),
                le(Q2, count(Q, supports)),
                le(Q1, count(Q, HEARD)),
                forAll(Q, implies(HEARD, le(apply(TS, Q), LATEST))),
                le(latestFor(DECISION), latestFor(PICK)),
                le(integer(0), F));
    }

    /** The pick has more than two fifths of the mailbox, some of them from liars. */
    private static Sequent fractionOfTheMailbox(int lacking) {
        return picksTheDecision(
                le(add(mul(5, n()), mul(5, F)), add(mul(2, Q1), mul(5, Q2), integer(lacking))),
                le(Q2, count(Q, eq(apply(X, Q), DECISION))),
                le(Q1, count(Q, HEARD)),
                le(count(Q, apply(LIES, Q)), F),
                forAll(List.of(P, Q), or(apply(LIES, Q), eq(apply(SAID, P, Q), apply(X, Q)))),
                lt(mul(2, count(Q, HEARD)), mul(5, count(Q, and(HEARD, eq(apply(SAID, ME, Q), PICK))))));
    }

    private Optional<Certificate> proof(Sequent sequent) {
        ProofSearch search = prover.newSearch(units -> {});
        assertThat(BY_MODELS).hasSize(1).allMatch(it -> it.appliesTo(sequent));
        return search.proves(sequent, BY_MODELS.get(0)) ? Optional.of(search.certificate()) : Optional.empty();
    }

    private static boolean isConfirmed(ProofEvidence evidence) {
        try (Context context = new Context()) {
            Solver solver = context.mkSimpleSolver();
            return evidence.derivations().stream().allMatch(ClauseDerivation.Steps.class::isInstance)
                    && evidence.scripts().stream().allMatch(script -> {
                        solver.reset();
                        solver.add(context.parseSMTLIB2String(script, null, null, null, null));
                        return solver.check() == Status.UNSATISFIABLE;
                    });
        }
    }

    @Test
    void the_most_frequent_of_the_latest_values_is_the_decision_unless_a_quorum_is_one_too_small() {
        Certificate proof = proof(mostFrequentOfTheLatest(0)).orElseThrow();

        assertThat(prover.core(proof)).contains("hypothesis 3", "hypothesis 4").doesNotContain("hypothesis 5");
        assertThat(proof(mostFrequentOfTheLatest(1))).isEmpty();
    }

    @Tag("medium")
    @Test
    void so_is_a_value_with_a_fraction_of_the_mailbox_among_liars() {
        assertThat(proof(fractionOfTheMailbox(0))).isPresent();
        assertThat(proof(fractionOfTheMailbox(1))).isEmpty();
    }

    @Tag("medium")
    @Test
    void the_kernel_derives_the_weighted_overlaps_and_none_whose_bound_is_strict() {
        for (Sequent sequent : List.of(mostFrequentOfTheLatest(0), fractionOfTheMailbox(0))) {
            Certificate proof = proof(sequent).orElseThrow();

            assertThat(isConfirmed(ProofEvidence.of(prover, proof))).isTrue();
            assertThat(isConfirmed(ProofEvidence.of(prover, proof, ExactCountsTest::strict)))
                    .isFalse();
        }
    }

    /** The bound of an overlap becomes strict. The refutation then still stands. */
    private static Clause strict(Clause clause) {
        List<Term> parts = new ArrayList<>(clause.matrix().operands(Operator.OR));
        if (clause.origin().equals("large sets meet") && parts.get(0) instanceof Apply bound) {
            parts.set(0, lt(bound.argument(0), bound.argument(1)));
        }
        return new Clause(clause.origin(), clause.variables(), or(parts), clause.patterns());
    }
}
