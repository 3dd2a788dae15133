package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Quantifier;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.Clauses;
import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.smt.GuidedSolver.Guidance;
import dev.earshot.verifier.prove.smt.script.Script;
import dev.earshot.verifier.prove.smt.toys.Toy;
import dev.earshot.verifier.prove.smt.toys.TwoPhaseCommit;
import dev.earshot.verifier.prove.smt.toys.UniformVoting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("medium")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(Z3OptionsReset.class)
class CertificateTest {
    private static final Prover PROVER = new Prover(Settings.USUAL);
    private static final Map<Operator, String> OPERATORS = Map.of(
            Operator.NOT, "not",
            Operator.AND, "and",
            Operator.OR, "or",
            Operator.ITE, "if",
            Operator.EQ, "=",
            Operator.LT, "<",
            Operator.LE, "<=",
            Operator.ADD, "+",
            Operator.MUL, "*");

    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Term A = Terms.apply(Function.of("a", List.of(), Sort.PID, Role.SKOLEM));
    private static final Term B = Terms.apply(Function.of("b", List.of(), Sort.PID, Role.SKOLEM));

    /** The parts of the proofs of two protocols. */
    private final List<Exported> parts = new ArrayList<>();

    private record Exported(List<Clause> clauses, Script script) {}

    /** A protocol whose proofs count processes. */
    Toy counting() {
        return new UniformVoting("UniformVoting", true, false);
    }

    @BeforeAll
    void prove() {
        for (Toy toy : List.of(new TwoPhaseCommit("TwoPhaseCommit", false), counting())) {
            for (Sequent sequent : toy.obligations()) {
                Outcome outcome = PROVER.prove(sequent);
                assertThat(outcome).as(sequent.name()).isInstanceOf(Outcome.Proved.class);
                parts.addAll(exported(((Outcome.Proved) outcome).certificate()));
            }
        }
    }

    private static List<Exported> exported(Certificate certificate) {
        List<Script> scripts = scripts(certificate);
        assertThat(scripts).hasSize(certificate.size());
        return IntStream.range(0, scripts.size())
                .mapToObj(i -> {
                    Certificate.Step step = certificate.steps().get(i);
                    return new Exported(Clauses.of(step.leaf(), step.guidance().encoding()), scripts.get(i));
                })
                .toList();
    }

    /** The certificate that Z3 would give if it said, rightly or not, that the goal follows if all x are positive. */
    private static Certificate claimed(Term goal) {
        Var p = Var.fresh("p", Sort.PID);
        return claimed(Terms.forAll(p, above(0, p)), goal);
    }

    private static Certificate claimed(Term hypothesis, Term goal) {
        Sequent sequent =
                new Sequent("claimed", List.of(new Labelled("given", hypothesis)), new Labelled("goal", goal));
        return new Certificate(List.of(new Certificate.Step(
                new Leaf(List.of(), sequent), new Guidance(ClauseEncoding.LEAN, 0, false), 100_000)));
    }

    private static Term above(int bound, Term process) {
        return Terms.lt(Terms.integer(bound), Terms.apply(X, process));
    }

    /** What a solver that knows nothing of ours says. */
    private static Status answer(String script) {
        try (Context context = new Context()) {
            Solver solver = context.mkSimpleSolver();
            solver.add(context.parseSMTLIB2String(script, null, null, null, null));
            return solver.check();
        }
    }

    /**
     * What the script asserts or defines that is not, node by node, one of the clauses. An application of a definition
     * is an instance of it; it is left out, as Z3 would simplify it while reading.
     */
    private static List<String> foreign(String script, List<Clause> clauses) {
        String closed = script.replaceAll("\\(assert \\(c_\\d+ .*", "")
                .replaceAll("\\(define-fun c_\\d+ (\\(\\(.*?\\)\\)) Bool (.*)", "(assert (forall $1 $2)");
        try (Context context = new Context()) {
            return Arrays.stream(context.parseSMTLIB2String(closed, null, null, null, null))
                    .map(assertion -> assertion instanceof Quantifier all ? all.getBody() : assertion)
                    .filter(assertion ->
                            clauses.stream().noneMatch(clause -> matches(clause.matrix(), assertion, new HashMap<>())))
                    .map(BoolExpr::toString)
                    .toList();
        }
    }

    private static boolean matches(Term term, Expr<?> read, Map<Var, Expr<?>> values) {
        if (term instanceof Var variable) {
            return read.isVar()
                    && values.computeIfAbsent(variable, first -> read).equals(read);
        }
        if (term instanceof Literal literal && literal.sort() == Sort.BOOL) {
            return literal == Literal.TRUE ? read.isTrue() : read.isFalse();
        }
        if (term instanceof Literal literal) {
            return read.simplify().toString().equals(Long.toString(literal.value()));
        }
        Apply apply = (Apply) term;
        String symbol = apply.symbol() instanceof Function function
                ? "f_" + function.name().replace(" ", "%20")
                : OPERATORS.get(apply.symbol());
        if (!read.isApp() || !read.getFuncDecl().getName().toString().equals(symbol)) {
            return false;
        }
        Expr<?>[] arguments = read.getArgs();
        return arguments.length == apply.arity()
                && IntStream.range(0, arguments.length).allMatch(i -> matches(apply.argument(i), arguments[i], values));
    }

    @Test
    void a_proof_is_made_of_scripts_without_quantifiers_that_are_unsatisfiable() {
        assertThat(parts).hasSizeGreaterThan(10).allSatisfy(part -> {
            String script = part.script().text();
            assertThat(part.script().quantified()).isFalse();
            assertThat(script)
                    .contains("; quantifiers: none\n(set-logic ALL)\n")
                    .endsWith("(check-sat)\n");
            assertThat(script.lines().filter(line -> !line.startsWith(";"))).noneMatch(line -> line.contains("forall"));
            assertThat(answer(script)).as(script).isEqualTo(Status.UNSATISFIABLE);
        });
    }

    @Test
    void every_assertion_is_a_clause_or_an_instance_of_one() {
        assertThat(parts).allSatisfy(part -> {
            assertThat(part.script().text()).doesNotContain("(assert false)");
            assertThat(foreign(part.script().text(), part.clauses())).isEmpty();
        });
    }

    @Test
    void an_assertion_that_is_false_rewritten_or_stronger_than_its_clause_is_caught() {
        Exported part = exported(claimed(above(-1, A))).get(0);
        String script = part.script().text();

        assertThat(foreign(script, part.clauses())).isEmpty();
        assertThat(foreign(script.replace("(check-sat)", "(assert false)"), part.clauses()))
                .containsExactly("false");
        assertThat(foreign(script.replace("(< 0 (f_x v_p))", "(not (<= (f_x v_p) 0))"), part.clauses()))
                .containsExactly("(not (<= (f_x (:var 0)) 0))");
        assertThat(foreign(script.replace("(< 0 (f_x v_p))", "(< 1 (f_x v_p))"), part.clauses()))
                .containsExactly("(< 1 (f_x (:var 0)))");
    }

    @Test
    void a_script_with_an_instance_dropped_or_of_a_wrong_value_is_satisfiable() {
        String script =
                scripts(claimed(Terms.and(above(0, A), above(0, B)))).get(0).text();

        assertThat(answer(script)).isEqualTo(Status.UNSATISFIABLE);
        assertThat(answer(script.replace("(assert (c_1 f_a))", ""))).isEqualTo(Status.SATISFIABLE);
        assertThat(answer(script.replace("(assert (c_1 f_a))", "(assert (c_1 f_b))")))
                .isEqualTo(Status.SATISFIABLE);
    }

    @Test
    void the_scripts_of_protocols_are_satisfiable_without_their_instances() {
        List<String> without = parts.stream()
                .map(part -> part.script().text())
                .filter(script -> script.contains("(assert (c_"))
                .map(script -> script.replaceAll("\\(assert \\(c_.*", ""))
                .toList();

        assertThat(without)
                .hasSizeGreaterThan(10)
                .allSatisfy(script -> assertThat(answer(script)).as(script).isEqualTo(Status.SATISFIABLE));
    }

    @Test
    void a_false_sequent_gives_a_script_that_no_solver_refutes_which_keeps_its_quantifiers_and_says_so() {
        Script script = scripts(claimed(above(1, A))).get(0);

        assertThat(script.quantified()).isTrue();
        assertThat(script.text()).contains("\n; quantifiers: kept in 1 of ", "(assert (forall ((v_p S_Pid)) ");
        // whether a solver finds a model for quantifiers depends on the order of the clauses
        assertThat(answer(script.text())).isNotEqualTo(Status.UNSATISFIABLE);
    }

    @Test
    void the_instances_of_a_premise_that_a_function_is_injective_are_extracted() {
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term injective = Terms.implies(Terms.eq(Terms.apply(X, p), Terms.apply(X, q)), Terms.eq(p, q));

        Script script = scripts(claimed(
                        Terms.forAll(List.of(p, q), injective), Rewriting.substitute(injective, Map.of(p, A, q, B))))
                .get(0);

        assertThat(script.quantified()).isFalse();
        assertThat(answer(script.text())).isEqualTo(Status.UNSATISFIABLE);
    }

    @Test
    void a_leaf_with_a_false_clause_needs_no_solver() {
        assertThat(scripts(claimed(Literal.FALSE, above(0, A)))).isEmpty();
    }

    private static List<Script> scripts(Certificate certificate) {
        return ProofEvidence.of(PROVER, certificate).parts();
    }
}
