package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.clauses.CandidateClause;
import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.clauses.LiteralValuation;
import dev.earshot.verifier.infer.groups.SmallGroup;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A formula that may be an invariant: a clause, or one of the author's properties. */
final class CandidateLemma {
    /** That a lemma holds at one of the {@link ProgramPoints}. */
    record AtPoint(CandidateLemma lemma, int point) {
        Term term() {
            return lemma.readings.apply(point);
        }

        boolean isBound() {
            return term() instanceof Bind
                    && Rewriting.contains(
                            term(),
                            it -> it instanceof Apply apply && (apply.is(Operator.LE) || apply.is(Operator.LT)));
        }

        /** Whether the state violates it; false if the state does not tell. */
        boolean isFalseIn(Structure state) {
            try {
                return !Evaluator.holds(SmallGroup.in(state).weighed(term()), state);
            } catch (IllegalArgumentException e) {
                return false;
            }
        }

        boolean relatesProcesses() {
            return term() instanceof Bind all && all.variables().contains(ClauseGrammar.Q);
        }

        boolean counts() {
            return lemma.clause.filter(CandidateClause::counts).isPresent();
        }
    }

    final double cost;
    final Optional<GuidedClaim> property;

    /** All that have offered it to the search. */
    final Set<ConjectureFamily> families = EnumSet.noneOf(ConjectureFamily.class);

    private final Optional<CandidateClause> clause;
    private final IntFunction<Term> readings;
    private final BitSet rejected = new BitSet();
    /** For each point, how many examples it has passed. */
    private final Map<Integer, Integer> passed = new HashMap<>();

    private @Nullable List<Function> fields;

    CandidateLemma(CandidateClause clause, Term term, double cost) {
        this.clause = Optional.of(clause);
        this.property = Optional.empty();
        this.readings = point -> term;
        this.cost = cost;
    }

    /** A formula from a lemma file. */
    CandidateLemma(Term term) {
        this.clause = Optional.empty();
        this.property = Optional.empty();
        this.readings = point -> term;
        this.cost = 0;
        families.add(ConjectureFamily.LEMMA_FILE);
    }

    CandidateLemma(GuidedClaim property, int rounds) {
        this.clause = Optional.empty();
        this.property = Optional.of(property);
        this.readings = point -> property.at(point).orElseThrow().formula();
        this.cost = 0;
        families.add(ConjectureFamily.PROPERTIES);
        IntStream.range(0, rounds).filter(point -> property.at(point).isEmpty()).forEach(rejected::set);
    }

    AtPoint at(int point) {
        return new AtPoint(this, point);
    }

    CandidateClause clause() {
        return clause.orElseThrow();
    }

    /** Whether its clause is false in one of the views. A property has no clause, and excludes none. */
    boolean excludes(List<LiteralValuation> views) {
        return clause.isPresent() && clause.get().excludes(views);
    }

    /** Whether these symbols have all the fields that its clause reads, now or initially. */
    boolean speaksOnlyOf(Set<Function> symbols) {
        if (fields == null) {
            fields = Rewriting.functions(readings.apply(0)).stream()
                    .filter(it -> it.role() == Role.STATE || it.role() == Role.INITIAL)
                    .toList();
        }
        return symbols.containsAll(fields);
    }

    void reject(int point) {
        rejected.set(point);
    }

    /** Takes back the rejections, though not what the examples say. */
    void readmit() {
        rejected.clear();
        passed.clear();
    }

    boolean isRejected(int point) {
        return rejected.get(point);
    }

    /** Whether nothing is known against it at the point. */
    boolean isPlausible(int point, ReachableStateSamples examples) {
        if (!isRejected(point) && clause.isPresent()) {
            rejected.set(point, examples.contradictAfter(passed.getOrDefault(point, 0), clause.get(), point));
            passed.put(point, examples.at(point).size());
        }
        return !isRejected(point);
    }
}
