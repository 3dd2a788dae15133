package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Consecutive elements of a sequence: a value, in which the domain's variables are free, for each of their values. */
@NullMarked
public record ElementComprehension(FoldDomain domain, Val element) {
    /** One element, if the condition holds. */
    public static ElementComprehension of(Term condition, Val element) {
        return new ElementComprehension(FoldDomain.single(condition), element);
    }

    public boolean isSingle() {
        return domain.variables().isEmpty();
    }

    public ElementComprehension where(Term condition) {
        return new ElementComprehension(domain.where(condition), element);
    }

    public ElementComprehension as(FoldDomain.Reparametrised restated) {
        return new ElementComprehension(restated.domain(), Substitutions.in(element, restated.values()));
    }

    /** This range over variables that no other term mentions. */
    public ElementComprehension apart() {
        return as(domain.another());
    }

    /** The runs of {@code condition ? a : b}. */
    public static List<ElementComprehension> join(
            Term condition, List<ElementComprehension> a, List<ElementComprehension> b) {
        int common = 0;
        while (common < Math.min(a.size(), b.size()) && a.get(common).equals(b.get(common))) {
            common++;
        }
        List<ElementComprehension> runs = new ArrayList<>(a.subList(0, common));
        a.subList(common, a.size()).forEach(run -> runs.add(run.where(condition)));
        b.subList(common, b.size()).forEach(run -> runs.add(run.where(Terms.not(condition))));
        return runs;
    }
}
