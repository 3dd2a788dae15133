package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the tests of sets in formulas, for the prover and for inference. For one thread.
 *
 * <p>A <em>part</em> is a smallest formula that tests one set by a {@link QuorumSystem}: a comparison of counts, or a
 * quantifier that reads positions. "A majority in two of three sites" has three parts. {@link WholeTests} puts them together.
 */
@NullMarked
public final class QuorumTests {
    /** A test with more guards is not taken apart by cases. */
    private static final int MOST_GUARDS = 3;

    private final CanonicalForm canonical = new CanonicalForm();
    private final BiFunction<QuorumSystem, ProcessSet, Term> replacement;
    private final Set<ProcessSet> tested = new LinkedHashSet<>();

    /** @param replacement gives a formula for "this set is a quorum of this system" */
    public QuorumTests(BiFunction<QuorumSystem, ProcessSet, Term> replacement) {
        this.replacement = replacement;
    }

    /** A part with the replacement in it; any other term as it is. Give it the terms of a formula from the inside out. */
    public Term replacedIfPart(Term term) {
        if (term instanceof Apply equation && equation.is(Operator.EQ) && comparesCounts(term)) {
            // each half can grow or shrink with the set
            Term atMost = Terms.le(equation.argument(0), equation.argument(1));
            Term atLeast = Terms.le(equation.argument(1), equation.argument(0));
            Term halves = Terms.and(replacedIfPart(atMost), replacedIfPart(atLeast));
            return halves.equals(Terms.and(atMost, atLeast)) ? term : halves;
        }
        boolean mayBePart =
                term instanceof Bind bind ? !bind.is(Binder.COUNT) && asksForPositions(bind) : comparesCounts(term);
        return mayBePart ? replaced(canonical.of(term), MOST_GUARDS).orElse(term) : term;
    }

    private static boolean comparesCounts(Term term) {
        return term instanceof Apply test
                && (test.is(Operator.LT) || test.is(Operator.LE) || test.is(Operator.EQ))
                && test.arguments().stream().anyMatch(it -> hasCount(it, new HashSet<>()));
    }

    private static boolean hasCount(Term number, Set<Term> seen) {
        return number.sort() == Sort.INT
                && seen.add(number)
                && (number instanceof Bind
                        || (number instanceof Apply apply
                                && apply.symbol() instanceof Operator
                                && apply.arguments().stream().anyMatch(it -> hasCount(it, seen))));
    }

    /** Whether the binder tells processes apart, by their positions or by comparing them with certain ones. */
    private static boolean asksForPositions(Bind bind) {
        return Holes.atPositions(bind).stream().anyMatch(it -> !it.free().isEmpty())
                || Rewriting.contains(
                        bind.body(),
                        it -> it.sort() == Sort.BOOL
                                && !it.free().isEmpty()
                                && it instanceof Apply test
                                && (test.is(Operator.EQ) || test.is(Operator.LT) || test.is(Operator.LE))
                                && Rewriting.functions(it).stream().anyMatch(read -> read.role() == Role.RING)
                                && QuorumSystem.isFixed(it));
    }

    private Optional<Term> replaced(Term part, int cases) {
        SetGuesses guesses = new SetGuesses(part);
        for (ProcessSet guess : guesses.sets()) {
            ProcessSet set = upright(guess);
            Term test = Holes.of(set, part, canonical);
            if (!QuorumSystem.isTest(test)) {
                continue;
            }
            QuorumSystem system = new QuorumSystem(test);
            if ((system.readsPositions() || !(part instanceof Bind))
                    && canonical.of(system.holds(set)).equals(part)) {
                tested.add(set);
                return Optional.of(
                        system.shrinks()
                                ? Terms.not(replacement.apply(system.negated(), set))
                                : replacement.apply(system, set));
            }
        }
        // simplification drops a guard where it is known, which may be at only some of the members
        return guesses.guards().size() > cases
                ? Optional.empty()
                : guesses.guards().stream().findFirst().flatMap(guard -> byCases(part, guard, cases - 1));
    }

    private Optional<Term> byCases(Term part, Term guard, int cases) {
        Term then = assuming(guard, part);
        Term otherwise = assuming(canonical.of(Terms.not(guard)), part);
        int known = tested.size();
        Optional<Term> ifTrue = replaced(then, cases);
        // a whole around this part has the guard at some members
        List.copyOf(tested)
                .subList(known, tested.size())
                .forEach(set -> tested.add(new ProcessSet(set.element(), Terms.and(guard, set.condition()))));
        Optional<Term> ifFalse = replaced(otherwise, cases);
        return ifTrue.or(() -> ifFalse).map(any -> Terms.ite(guard, ifTrue.orElse(then), ifFalse.orElse(otherwise)));
    }

    private Term assuming(Term guard, Term formula) {
        Term denial = canonical.of(Terms.not(guard));
        return canonical.of(Rewriting.rewrite(
                formula, it -> it.equals(guard) || it.equals(denial) ? Literal.of(it.equals(guard)) : it));
    }

    /** The set or its complement: "those that were heard" rather than "those that were not". */
    private static ProcessSet upright(ProcessSet set) {
        boolean isNegative = set.condition().operands(Operator.OR).stream()
                .anyMatch(it -> it instanceof Apply not && not.is(Operator.NOT));
        return isNegative ? set.complement() : set;
    }

    /** The sets that the parts of the formula test; if it has none, those of which it lists members. */
    static Set<ProcessSet> setsIn(Term formula) {
        QuorumTests parts = new QuorumTests(QuorumSystem::holds);
        Rewriting.visit(formula, parts::replacedIfPart);
        if (parts.tested.isEmpty() && Holes.atPositions(formula).size() >= WholeTests.FEWEST_LISTED) {
            SetGuesses.ofListed(formula).forEach(set -> parts.tested.add(upright(set)));
        }
        return parts.tested;
    }
}
