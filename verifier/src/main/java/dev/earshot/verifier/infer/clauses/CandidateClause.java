package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * For all p and q, and perhaps all keys of one {@link KeySpace}: one of some literals holds, or one of some
 * {@link Count}s.
 */
public final class CandidateClause {
    public static final Var R = Var.fresh("r", Sort.PID);

    private final int[] literals;
    private final Count[] counts;
    private final ConjectureFamily family;

    CandidateClause(ConjectureFamily family, int[] literals, List<Count> counts) {
        this.family = family;
        this.literals = literals.clone();
        this.counts = counts.toArray(Count[]::new);
        Arrays.sort(this.literals);
    }

    /** Where it comes from. Its weaker forms come from there too. */
    public ConjectureFamily family() {
        return family;
    }

    /** The same clause, from another family. */
    public CandidateClause of(ConjectureFamily other) {
        return new CandidateClause(other, literals, List.of(counts));
    }

    /** The processes q of which it is false, as bits. */
    int violators(LiteralValuation view) {
        int left = view.everyone();
        for (int literal : literals) {
            left &= ~view.masks[literal];
        }
        for (int i = 0; i < counts.length && left != 0; i++) {
            left &= ~counts[i].holders(view);
        }
        return left;
    }

    public boolean excludes(List<LiteralValuation> views) {
        for (int i = 0; i < views.size(); i++) {
            if (violators(views.get(i)) != 0) {
                return true;
            }
        }
        return false;
    }

    public boolean subsumes(CandidateClause other) {
        for (int literal : literals) {
            if (Arrays.binarySearch(other.literals, literal) < 0) {
                return false;
            }
        }
        for (Count count : counts) {
            if (Arrays.stream(other.counts).noneMatch(count::implies)) {
                return false;
            }
        }
        return true;
    }

    private Term disjunction(ClauseGrammar grammar) {
        return Terms.or(Arrays.stream(literals)
                .mapToObj(it -> grammar.literals.get(it).term())
                .toList());
    }

    /** The clause with one more literal. */
    CandidateClause or(int literal) {
        return new CandidateClause(
                family,
                IntStream.concat(Arrays.stream(literals), IntStream.of(literal)).toArray(),
                List.of(counts));
    }

    /** The clause with one more count, which comes first. */
    CandidateClause or(Count count) {
        return new CandidateClause(
                family,
                literals,
                Stream.concat(Stream.of(count), Arrays.stream(counts)).toList());
    }

    /** Its count, if it has one only, and that is a quorum with room for an alternative. */
    Optional<Count.Quorum> soleQuorum() {
        return counts.length == 1 && counts[0] instanceof Count.Quorum quorum && quorum.either() == Count.Quorum.NONE
                ? Optional.of(quorum)
                : Optional.empty();
    }

    /** The clause with this count in place of its own. */
    CandidateClause counting(Count count) {
        return new CandidateClause(family, literals, List.of(count));
    }

    public boolean counts() {
        return counts.length > 0;
    }

    /** Whether it speaks of no key, or of those of one space and has an anchor for them. */
    boolean isAnchored(ClauseGrammar grammar) {
        IntStream counted = Arrays.stream(counts)
                .filter(it -> !(it instanceof Count.LockAtSomeKey))
                .flatMapToInt(Count::literals);
        List<KeySpace> spaces = IntStream.concat(Arrays.stream(literals), counted)
                .map(it -> grammar.literals.get(it).space())
                .filter(it -> it != LiteralValuation.NO_KEY)
                .distinct()
                .mapToObj(grammar.spaces::get)
                .toList();
        if (spaces.isEmpty()) {
            return true;
        }
        return spaces.size() == 1
                && Arrays.stream(counts).noneMatch(Count.LockAtSomeKey.class::isInstance)
                && (spaces.get(0).isOfProcesses() || spaces.get(0).isAnchoredBy(disjunction(grammar)));
    }

    /** Short clauses are more often true, inductive and readable. */
    public double cost(ClauseGrammar grammar) {
        double cost = 2;
        for (int literal : literals) {
            cost += grammar.literals.get(literal).cost();
        }
        for (Count count : counts) {
            cost += count.cost(grammar);
        }
        return cost;
    }

    /** The formula, in which each guard comes once, and before what it guards. */
    public Term term(ClauseGrammar grammar) {
        List<Term> disjuncts = new ArrayList<>();
        Arrays.stream(literals)
                .mapToObj(grammar.literals::get)
                .sorted(Comparator.comparing(literal -> !literal.ifAbsent() ? 2 : literal.isNegated() ? 0 : 1))
                .forEach(literal ->
                        disjuncts.addAll(unless(disjuncts, literal.term()).operands(Operator.OR)));
        for (Count count : counts) {
            Term counted = count.term(grammar, disjuncts);
            disjuncts.add(counted);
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
        List<Var> variables = new ArrayList<>(List.of(ClauseGrammar.P, ClauseGrammar.Q));
        grammar.spaces.forEach(space -> variables.addAll(space.variables));
        return Terms.or(
                Terms.or(outside),
                Terms.forAll(
                        variables,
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
            if (Stream.of(Operator.EQ, Operator.AND, Operator.OR, Operator.ADD).anyMatch(apply::is)) {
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
    static Term unless(List<Term> known, Term term) {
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
