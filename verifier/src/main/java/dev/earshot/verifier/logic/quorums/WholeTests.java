package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the <em>wholes</em> in a formula: the largest formulas around the {@linkplain QuorumTests parts} that still test
 * only one set. For one thread.
 */
@NullMarked
public final class WholeTests {
    /** A test that only lists its members is taken for a system if it names so many. */
    static final int FEWEST_LISTED = 3;

    /** Says what may take the place of a formula. */
    public interface Replacement {
        /** A formula for this one, which seems to say that the set is a quorum of the system, or that it is none. */
        Optional<Term> of(Term formula, QuorumSystem system, ProcessSet set, boolean isQuorum);
    }

    private final ProcessSet set;
    private final Holes holes;
    private final Replacement replacement;
    private final CanonicalForm canonical;
    private final TermMemo<Term> done = new TermMemo<>();

    private WholeTests(ProcessSet set, Term formula, Replacement replacement) {
        this.set = set;
        this.canonical = new CanonicalForm();
        this.holes = Holes.within(set, formula, canonical);
        this.replacement = replacement;
    }

    /** The formula with its wholes replaced. Where one is not, the search goes on inside it. */
    public static Term replaced(Term formula, Replacement replacement) {
        Term result = formula;
        for (ProcessSet set : QuorumTests.setsIn(formula)) {
            result = new WholeTests(set, result, replacement).in(result);
        }
        return result;
    }

    /** The systems of the wholes in the formula, as they are written. */
    public static Set<QuorumSystem> asWritten(Term formula) {
        Set<QuorumSystem> wholes = new LinkedHashSet<>();
        replaced(formula, (whole, system, set, isQuorum) -> {
            wholes.add(system);
            return Optional.of(whole);
        });
        return wholes;
    }

    /** For each whole in the formula, the system of the sets that contain one of its quorums. */
    public static Set<QuorumSystem> of(Term formula) {
        Set<QuorumSystem> closures = new LinkedHashSet<>();
        asWritten(formula).forEach(it -> closure(it.test()).ifPresent(closures::add));
        return closures;
    }

    /**
     * For each set that a guard tests, the system of the sets that contain one with which the guard can pass. So "a majority,
     * or exactly half with p0" gives "a majority, or at least half with p0". Other conditions are taken to pass.
     */
    public static Map<ProcessSet, QuorumSystem> ofGuard(Term guard) {
        CanonicalForm canonical = new CanonicalForm();
        Map<ProcessSet, QuorumSystem> systems = new LinkedHashMap<>();
        for (ProcessSet set : QuorumTests.setsIn(guard)) {
            closure(canonical.of(Holes.of(set, guard, canonical))).ifPresent(it -> systems.put(set, it));
        }
        return systems;
    }

    static Optional<QuorumSystem> closure(Term test) {
        return Optional.of(UpwardClosure.of(test))
                .filter(QuorumSystem::isTest)
                .filter(it -> Rewriting.contains(it, Bind.class::isInstance)
                        || Holes.atPositions(it).size() >= FEWEST_LISTED)
                .map(QuorumSystem::new);
    }

    private Term in(Term term) {
        return done.of(term, it -> whole(it).orElseGet(() -> inParts(it)));
    }

    private Optional<Term> whole(Term formula) {
        if (formula.sort() != Sort.BOOL || !QuorumSystem.isTest(holes.in(formula))) {
            return Optional.empty();
        }
        // the empty set passes the negation of a whole, which therefore has no closure
        Term test = holes.in(formula);
        return Stream.of(true, false)
                .filter(isQuorum ->
                        closure(canonical.of(isQuorum ? test : Terms.not(test))).isPresent())
                .findFirst()
                .flatMap(isQuorum ->
                        replacement.of(formula, new QuorumSystem(isQuorum ? test : Terms.not(test)), set, isQuorum));
    }

    private Term inParts(Term term) {
        if (term instanceof Bind bind) {
            return Terms.rebind(bind.binder(), bind.variables(), in(bind.body()));
        }
        if (!(term instanceof Apply apply)) {
            return term;
        }
        List<Term> rest = new ArrayList<>(apply.arguments());
        Optional<Term> some = Optional.empty();
        if (apply.is(Operator.AND) || apply.is(Operator.OR)) {
            List<Term> tests = rest.stream().filter(this::isOfSet).toList();
            some = tests.size() > 1 && tests.size() < rest.size()
                    ? whole(Terms.rebuild(apply.symbol(), tests))
                    : Optional.empty();
            some.ifPresent(any -> rest.removeAll(tests));
        }
        return Terms.rebuild(
                apply.symbol(),
                Stream.concat(rest.stream().map(this::in), some.stream()).toList());
    }

    private boolean isOfSet(Term operand) {
        return QuorumSystem.isTest(holes.in(operand)) || (operand.free().isEmpty() && QuorumSystem.isFixed(operand));
    }
}
