package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Puts {@link QuorumSystem#MEMBER} wherever a formula asks whether a process is in a given set. Each operand of the set's
 * condition counts as that question, so the result is a guess.
 */
@NullMarked
final class Holes {
    private final ProcessSet set;
    private final Operator join;
    private final CanonicalForm canonical;
    private final TermMemo<Term> done = new TermMemo<>();

    /** The processes that are asked about besides the variables: the set's own element, and those that a position names. */
    private final Set<Term> named = new LinkedHashSet<>();

    /** By process, the questions about it in canonical form, with what takes their place. */
    private final Map<Term, Map<Term, Term>> answers = new HashMap<>();

    private Holes(ProcessSet set, CanonicalForm canonical) {
        this.set = new ProcessSet(set.element(), canonical.of(set.condition()));
        this.join = SetGuesses.joinOf(this.set.condition());
        this.canonical = canonical;
    }

    /** The formula with holes for the set. */
    static Term of(ProcessSet set, Term formula, CanonicalForm canonical) {
        return within(set, formula, canonical).in(formula);
    }

    /** For the parts of this formula. */
    static Holes within(ProcessSet set, Term formula, CanonicalForm canonical) {
        Holes holes = new Holes(set, canonical);
        holes.named.add(set.element());
        holes.named.addAll(atPositions(formula));
        return holes;
    }

    /** The processes that the term names by a position. */
    static Set<Term> atPositions(Term term) {
        Set<Term> processes = new LinkedHashSet<>();
        Rewriting.visit(term, it -> {
            if (it instanceof Apply process && process.is(Function.IN_TURN) && QuorumSystem.isFixed(process)) {
                processes.add(process);
            }
        });
        return processes;
    }

    Term in(Term term) {
        return done.of(term, it -> hole(it).orElseGet(() -> inParts(it)));
    }

    private Term inParts(Term term) {
        if (term instanceof Bind bind) {
            return Terms.rebind(bind.binder(), bind.variables(), in(bind.body()));
        }
        return term instanceof Apply apply
                ? Terms.rebuild(
                        apply.symbol(), apply.arguments().stream().map(this::in).toList())
                : term;
    }

    private Optional<Term> hole(Term term) {
        if (term.sort() != Sort.BOOL) {
            return Optional.empty();
        }
        Term formula = canonical.of(term);
        return Stream.concat(term.free().stream().filter(it -> it.sort() == Sort.PID), named.stream())
                .map(process ->
                        answers.computeIfAbsent(process, this::answersFor).get(formula))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private Map<Term, Term> answersFor(Term process) {
        Map<Term, Term> known = new HashMap<>();
        for (Term operand : set.condition().operands(join)) {
            Term asked = Rewriting.substitute(operand, set.element(), process);
            Term answer = operand.free().contains(set.element())
                    ? Terms.apply(QuorumSystem.MEMBER, process)
                    : Literal.of(join == Operator.AND);
            known.put(canonical.of(asked), answer);
            known.put(canonical.of(Terms.not(asked)), Terms.not(answer));
        }
        return known;
    }
}
