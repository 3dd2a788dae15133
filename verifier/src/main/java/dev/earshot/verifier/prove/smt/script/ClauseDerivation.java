package dev.earshot.verifier.prove.smt.script;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.reduction.derivation.ClauseDeriver;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import dev.earshot.verifier.prove.reduction.kernel.SideConditionException;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import dev.earshot.verifier.prove.reduction.schemes.SchemeDeriver;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What the kernel makes of one clause that a proof used. */
@NullMarked
public sealed interface ClauseDerivation {
    /** The hypothesis or axiom that the clause is said to come from. */
    String origin();

    /** The clause is derived if all these scripts are unsatisfiable. */
    record Steps(String origin, List<String> scripts) implements ClauseDerivation {}

    /** The derivation breaks a side condition of a rule. */
    record Refused(String origin, String why) implements ClauseDerivation {}

    /** No derivation could be written down, which says nothing against the clause. */
    record Missing(String origin, String why) implements ClauseDerivation {}

    /** One for each clause. They share a kernel, so that a symbol has the same meaning in all of them. */
    static List<ClauseDerivation> of(Leaf leaf, DerivationTrail trail, List<Clause> clauses) {
        try {
            Kernel kernel = new Kernel(leaf.premises());
            ClauseDeriver deriver = new ClauseDeriver(kernel, trail);
            return clauses.stream()
                    .map(clause -> of(clause, () -> kernel.certify(deriver.derive(clause.matrix()), clause.matrix())))
                    .toList();
        } catch (SideConditionException | ArithmeticException e) {
            return clauses.stream().map(clause -> failed(clause, e)).toList();
        }
    }

    /** One for each scheme of a refutation by instances, with the clause that stands for it. */
    @SuppressWarnings("exports")
    static List<ClauseDerivation> of(SchemeDeriver deriver, Map<Scheme, Clause> clauses) {
        return clauses.entrySet().stream()
                .map(it -> of(
                        it.getValue(),
                        () -> deriver.steps(it.getKey(), it.getValue().matrix())))
                .toList();
    }

    private static ClauseDerivation of(Clause clause, Supplier<List<Term>> derivation) {
        try {
            String title = "a ground step in the derivation of: " + clause.origin();
            List<Term> steps = derivation.get();
            return new Steps(
                    clause.origin(),
                    steps.stream().map(step -> SmtLibWriter.step(title, step)).toList());
        } catch (SideConditionException | ArithmeticException e) {
            return failed(clause, e);
        }
    }

    private static ClauseDerivation failed(Clause clause, RuntimeException cause) {
        return cause instanceof SideConditionException
                ? new Refused(clause.origin(), String.valueOf(cause.getMessage()))
                : new Missing(clause.origin(), "an integer exceeds the range of long");
    }
}
