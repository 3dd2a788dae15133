package dev.earshot.verifier.inference.clauses;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** For all p and q: one of some literals holds, or enough processes r satisfy a condition on p and r. */
public final class CandidateClause {
    public static final Var R = Var.fresh("r", Sort.PID);

    /**
     * That the processes with {@code either || (first && second)} reach a threshold. All are numbers in the grammar.
     *
     * @param either -1 if there is none
     */
    public record Quorum(int threshold, int either, int first, int second) {
        boolean holds(LiteralValuation view) {
            byte[] masks = view.masks;
            return SIZES[(either < 0 ? 0 : masks[either]) | (masks[first] & masks[second])]
                    >= view.leastCounts[threshold];
        }

        boolean isSimple() {
            return either < 0 && first == second;
        }

        boolean implies(Quorum other) {
            return threshold == other.threshold
                    && (isSimple()
                            ? first == other.either || (first == other.first && first == other.second)
                            : either == other.either && first == other.first && second == other.second);
        }
    }

    private static final int[] SIZES = IntStream.range(0, 1 << LiteralValuation.LARGEST_GROUP)
            .map(Integer::bitCount)
            .toArray();

    private final int[] literals;
    private final @Nullable Quorum quorum;

    public CandidateClause(@Nullable Quorum quorum, int... literals) {
        this.literals = literals.clone();
        this.quorum = quorum;
        Arrays.sort(this.literals);
    }

    /** The processes q of which it is false, as bits. */
    int violators(LiteralValuation view) {
        int left = view.everyone();
        for (int literal : literals) {
            left &= ~view.masks[literal];
        }
        return left == 0 || (quorum != null && quorum.holds(view)) ? 0 : left;
    }

    public boolean excludes(List<LiteralValuation> views) {
        for (int i = 0; i < views.size(); i++) {
            if (violators(views.get(i)) != 0) {
                return true;
            }
        }
        return false;
    }

    boolean subsumes(CandidateClause other) {
        for (int literal : literals) {
            if (Arrays.binarySearch(other.literals, literal) < 0) {
                return false;
            }
        }
        return quorum == null || (other.quorum != null && quorum.implies(other.quorum));
    }

    /** The disjuncts as texts, once as they are and once with p and q exchanged. */
    public record Shape(
            Set<String> disjuncts,
            Set<String> mirrored,
            @Nullable Quorum quorum) {
        /** Unlike that of clauses, this test looks into guards and compares thresholds. */
        public boolean subsumes(Shape other, ClauseGrammar grammar) {
            if (quorum == null) {
                return other.disjuncts.containsAll(disjuncts) || other.disjuncts.containsAll(mirrored);
            }
            return other.quorum != null
                    && quorum.either == other.quorum.either
                    && quorum.second == other.quorum.second
                    && (quorum.first == other.quorum.first || other.quorum.isSimple())
                    && other.disjuncts.containsAll(disjuncts)
                    && grammar.isAsHigh(quorum.threshold, other.quorum.threshold);
        }
    }

    public Shape shape(ClauseGrammar grammar) {
        List<Term> disjuncts = Arrays.stream(literals)
                .boxed()
                .flatMap(it -> grammar.literals.get(it).term().operands(Operator.OR).stream())
                .toList();
        return new Shape(
                disjuncts.stream().map(it -> key(it, ClauseGrammar.P)).collect(Collectors.toSet()),
                disjuncts.stream().map(it -> key(it, ClauseGrammar.Q)).collect(Collectors.toSet()),
                quorum);
    }

    public boolean counts() {
        return quorum != null;
    }

    /** Short clauses are more often true, inductive and readable. */
    public double cost(ClauseGrammar grammar) {
        double cost = 2;
        for (int literal : literals) {
            cost += grammar.literals.get(literal).cost();
        }
        return quorum == null
                ? cost
                : cost + grammar.literals.get(quorum.second()).cost() + (quorum.isSimple() ? 0.5 : 2);
    }

    /** The formula, in which each guard comes once, and before what it guards. */
    public Term term(ClauseGrammar grammar) {
        List<Term> disjuncts = new ArrayList<>();
        Arrays.stream(literals)
                .mapToObj(grammar.literals::get)
                .sorted(Comparator.comparing(literal -> !literal.ifAbsent() ? 2 : literal.isNegated() ? 0 : 1))
                .forEach(literal ->
                        disjuncts.addAll(unless(disjuncts, literal.term()).operands(Operator.OR)));
        if (quorum != null) {
            IntFunction<Term> ofR = i -> i < 0
                    ? Literal.FALSE
                    : Rewriting.substitute(grammar.literals.get(i).term(), ClauseGrammar.Q, R);
            Term body = Terms.or(
                    ofR.apply(quorum.either()), Terms.and(ofR.apply(quorum.first()), ofR.apply(quorum.second())));
            for (int literal : List.of(quorum.either(), quorum.first(), quorum.second())) {
                for (Term absent : ofR.apply(literal).operands(Operator.OR)) {
                    if (absent.free().equals(Set.of(ClauseGrammar.P))
                            && unless(List.of(Terms.not(absent)), unless(disjuncts, body))
                                    .equals(Literal.TRUE)) {
                        disjuncts.add(absent);
                    }
                }
            }
            Term member = unless(disjuncts, body);
            Term threshold = grammar.thresholds.get(quorum.threshold());
            disjuncts.add(
                    threshold.equals(PredicateMiner.SOME)
                            ? Terms.exists(R, member)
                            : threshold.equals(PredicateMiner.ALL)
                                    ? Terms.forAll(R, member)
                                    : PredicateMiner.reached(threshold, Terms.count(R, member)));
        }
        // the prover splits cases on a count only outside the quantifiers
        List<Term> outside = disjuncts.stream()
                .filter(it -> it.free().isEmpty()
                        && it instanceof Apply
                        && Rewriting.contains(it, Bind.class::isInstance)
                        && Rewriting.functions(it).contains(Vocabulary.ALIVE))
                .toList();
        disjuncts.removeAll(outside);
        Term body = Terms.or(disjuncts);
        return Terms.or(
                Terms.or(outside),
                Terms.forAll(
                        List.of(ClauseGrammar.P, ClauseGrammar.Q),
                        body.free().contains(ClauseGrammar.P)
                                ? body
                                : Rewriting.substitute(body, ClauseGrammar.Q, ClauseGrammar.P)));
    }

    /** A key that is equal for formulas that differ only in the order of operands, or in that of p and q. */
    public static String key(Term term) {
        return Collections.min(List.of(key(term, ClauseGrammar.P), key(term, ClauseGrammar.Q)));
    }

    static String key(Term term, Var first) {
        if (term instanceof Bind bind) {
            return bind.binder() + key(bind.body(), first);
        }
        if (term instanceof Apply apply) {
            List<String> operands = new ArrayList<>();
            apply.arguments().forEach(each -> operands.add(key(each, first)));
            if (apply.is(Operator.EQ) || apply.is(Operator.AND) || apply.is(Operator.OR)) {
                Collections.sort(operands);
            }
            return (apply.symbol() instanceof Function function
                            ? function.name()
                            : apply.symbol().toString())
                    + operands;
        }
        if (term instanceof Var variable) {
            return term.equals(first) ? "p" : term.equals(ClauseGrammar.P) ? "q" : variable.name();
        }
        return Long.toString(((Literal) term).value());
    }

    /** The term where all of these are false. */
    private static Term unless(List<Term> known, Term term) {
        if (known.contains(term) || known.contains(Terms.not(term))) {
            return known.contains(term) ? Literal.FALSE : Literal.TRUE;
        }
        return term instanceof Apply apply && (apply.is(Operator.AND) || apply.is(Operator.OR))
                ? Terms.rebuild(
                        apply.symbol(),
                        apply.arguments().stream()
                                .map(each -> unless(known, each))
                                .toList())
                : term;
    }
}
