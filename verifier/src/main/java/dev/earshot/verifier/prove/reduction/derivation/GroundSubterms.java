package dev.earshot.verifier.prove.reduction.derivation;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The parts of a term that matter to a ground step: those outside binders and marks. */
final class GroundSubterms {
    private GroundSubterms() {}

    static <T extends Term> List<T> of(Term term, Class<T> kind) {
        Set<Term> parts = new LinkedHashSet<>();
        collect(term, parts);
        return parts.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** The first arguments to which the function is applied. */
    static List<Term> under(Function function, Term term) {
        return of(term, Apply.class).stream()
                .filter(it -> it.is(function))
                .map(it -> it.argument(0))
                .distinct()
                .toList();
    }

    private static void collect(Term term, Set<Term> parts) {
        if (parts.add(term)
                && term instanceof Apply apply
                && !(apply.symbol() instanceof Function function && function.role() == Role.SEED)) {
            apply.arguments().forEach(argument -> collect(argument, parts));
        }
    }
}
