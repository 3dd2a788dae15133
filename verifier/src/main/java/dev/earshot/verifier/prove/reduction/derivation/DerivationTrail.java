package dev.earshot.verifier.prove.reduction.derivation;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.kernel.DerivedFact;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import dev.earshot.verifier.prove.reduction.kernel.TrustedLemma;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Notes on how the clauses of one leaf were made. A wrong note can lose a derivation, and cannot make one. */
public final class DerivationTrail {
    /** An application of one of the kernel's rules. */
    public interface Step {
        /** What it derives. */
        DerivedFact by(Kernel kernel);
    }

    /** The steps from a premise to one of its parts, the last one first. */
    record Path(Step last, @Nullable Path before) {}

    /** Where a clause comes from, and its matrix while it still has counts. */
    record Source(Path path, Term matrix) {}

    /** A function; or a set, whose body is the condition on the element. */
    record Definition(Apply head, @Nullable Var element, Term body) implements Step {
        @Override
        public DerivedFact by(Kernel kernel) {
            return element == null ? kernel.define(head, body) : kernel.set(head, element, body);
        }
    }

    /** The steps that introduce symbols, in their order. */
    final List<Step> introductions = new ArrayList<>();

    final Map<Term, Source> sources = new HashMap<>();
    final Map<Bind, Term> sizes = new HashMap<>();
    private @Nullable Path path;

    /** Returns the premise, from which the next clauses come. */
    public Term premise(Term formula) {
        path = new Path(kernel -> kernel.premise(formula), null);
        return formula;
    }

    /** Returns the formula of the lemma, from which the next clauses come. */
    public Term lemma(TrustedLemma lemma) {
        path = new Path(kernel -> kernel.lemma(lemma), null);
        return lemma.formula();
    }

    /** Returns a formula that the rules yield, from which the next clauses come. They may introduce symbols. */
    public Term derived(Term formula, Step rules) {
        path = null;
        introduce(rules);
        return formula;
    }

    /** Makes the clauses of a subformula, whose steps later clauses do not need. */
    public void within(Runnable subformula) {
        Path outer = path;
        subformula.run();
        path = outer;
    }

    /** Returns the body of a universal formula at these values. */
    public Term instance(Bind universal, List<? extends Term> values) {
        path = new Path(kernel -> kernel.instance(universal, values), path);
        return Rewriting.instantiate(universal, values);
    }

    /** Returns the body of an existential formula at these new witnesses. */
    public Term witnessed(Bind existential, List<Term> witnesses) {
        introduce(kernel -> kernel.choose(existential, witnesses));
        return Rewriting.instantiate(existential, witnesses);
    }

    /** A new predicate stands for a subformula in the next clauses. */
    public void named(Term head, Term subformula) {
        introduce(kernel -> kernel.define(head, subformula));
    }

    /** A new function equals the body. */
    public void defined(Term head, Term body) {
        introductions.add(new Definition((Apply) head, null, body));
    }

    /** A new set has the elements that satisfy the condition. */
    public void set(Term head, Var element, Term condition) {
        introductions.add(new Definition((Apply) head, element, condition));
    }

    /** The count was replaced by this term over the sizes of sets. */
    public void counted(Bind count, Term size) {
        sizes.put(count, size);
    }

    /** The steps so far lead to a matrix with counts, which became this clause. */
    public void clause(Term clause, Term withCounts) {
        if (path != null) {
            sources.putIfAbsent(clause, new Source(path, withCounts));
        }
    }

    private void introduce(Step step) {
        introductions.add(step);
        path = new Path(step, path);
    }
}
