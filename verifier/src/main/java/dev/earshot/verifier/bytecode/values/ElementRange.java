package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Consecutive elements of a sequence: a value, in which the domain's variables are free, for each of their values. */
@NullMarked
public record ElementRange(FoldDomain domain, Val element) {
    /** One element, if the condition holds. */
    public static ElementRange of(Term condition, Val element) {
        return new ElementRange(FoldDomain.single(condition), element);
    }

    public boolean isSingle() {
        return domain.variables().isEmpty();
    }

    public ElementRange where(Term condition) {
        return new ElementRange(domain.where(condition), element);
    }

    public ElementRange as(FoldDomain.Reparametrised restated) {
        return new ElementRange(restated.domain(), Substitutions.in(element, restated.values()));
    }

    /** This range over variables that no other term mentions. */
    public ElementRange apart() {
        return as(domain.another());
    }

    /** The runs of {@code condition ? a : b}. */
    public static List<ElementRange> join(Term condition, List<ElementRange> a, List<ElementRange> b) {
        int common = 0;
        while (common < Math.min(a.size(), b.size()) && a.get(common).equals(b.get(common))) {
            common++;
        }
        List<ElementRange> runs = new ArrayList<>(a.subList(0, common));
        a.subList(common, a.size()).forEach(run -> runs.add(run.where(condition)));
        b.subList(common, b.size()).forEach(run -> runs.add(run.where(Terms.not(condition))));
        return runs;
    }
}
