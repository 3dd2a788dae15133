package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A formula in two forms: as logic for the solver, and as Java for the author. In Java the order matters, as guards
 * come first.
 */
sealed interface Formula {
    Term term();

    String java();

    Formula not();

    /** How much there is to read: shorter invariants are tried first. */
    int size();

    /** @param opposite its negation in Java */
    record Atom(Term term, String java, String opposite, int size) implements Formula {
        @Override
        public Formula not() {
            return new Atom(Terms.not(term), /* java= */ opposite, /* opposite= */ java, size);
        }
    }

    /** A conjunction or a disjunction. */
    record Junction(boolean isAnd, List<Formula> parts) implements Formula {
        static final Formula TRUE = new Junction(true, List.of());

        @Override
        public Term term() {
            List<Term> terms = parts.stream().map(Formula::term).toList();
            return isAnd ? Terms.and(terms) : Terms.or(terms);
        }

        @Override
        public String java() {
            return parts.isEmpty()
                    ? Boolean.toString(isAnd)
                    : parts.stream()
                            .map(part -> isAnd && part instanceof Junction ? "(" + part.java() + ")" : part.java())
                            .collect(Collectors.joining(isAnd ? " && " : " || "));
        }

        @Override
        public Formula not() {
            return new Junction(!isAnd, parts.stream().map(Formula::not).toList());
        }

        @Override
        public int size() {
            return parts.stream().mapToInt(Formula::size).sum();
        }
    }

    /** A boolean field or call. */
    static Formula flag(Term term, String java) {
        return new Atom(term, java, "!" + java, 1);
    }

    /** Two expressions with one of {@code ==}, {@code <} and {@code <=} between them. */
    static Formula comparison(Term term, String left, String operator, String right) {
        String opposite = Map.of("==", "!=", "<", ">=", "<=", ">").get(operator);
        return new Atom(term, left + " " + operator + " " + right, left + " " + opposite + " " + right, 1);
    }

    static Formula and(Formula... parts) {
        return junction(true, parts);
    }

    static Formula or(Formula... parts) {
        return junction(false, parts);
    }

    private static Formula junction(boolean isAnd, Formula... parts) {
        Set<Formula> flat = new LinkedHashSet<>();
        for (Formula part : parts) {
            flat.addAll(part instanceof Junction inner && inner.isAnd() == isAnd ? inner.parts() : List.of(part));
        }
        return flat.size() == 1 ? flat.iterator().next() : new Junction(isAnd, List.copyOf(flat));
    }

    default Formula implies(Formula conclusion) {
        return or(not(), conclusion);
    }
}
