package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.transition.StatedClaim;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A formula that may be an invariant: a clause, or one of the author's properties. */
final class Lemma {
    /** That a lemma holds at the start of a round. */
    record At(Lemma lemma, int round) {
        Term term() {
            return lemma.readings.apply(round);
        }
    }

    final double cost;
    final Optional<StatedClaim> property;

    private final Optional<Clause> clause;
    private final IntFunction<Term> readings;
    private final BitSet rejected = new BitSet();
    /** For each round, how many examples it has passed. */
    private final Map<Integer, Integer> passed = new HashMap<>();

    Lemma(Clause clause, Term term, double cost) {
        this.clause = Optional.of(clause);
        this.property = Optional.empty();
        this.readings = round -> term;
        this.cost = cost;
    }

    Lemma(StatedClaim property, int rounds) {
        this.clause = Optional.empty();
        this.property = Optional.of(property);
        this.readings = round -> property.at(round).orElseThrow().formula();
        this.cost = 0;
        IntStream.range(0, rounds).filter(round -> property.at(round).isEmpty()).forEach(rejected::set);
    }

    At at(int round) {
        return new At(this, round);
    }

    Clause clause() {
        return clause.orElseThrow();
    }

    void reject(int round) {
        rejected.set(round);
    }

    boolean isRejected(int round) {
        return rejected.get(round);
    }

    /** Whether nothing is known against it at the start of the round. */
    boolean isPlausible(int round, Examples examples) {
        if (!isRejected(round) && clause.isPresent()) {
            List<View> views = examples.at(round);
            rejected.set(round, clause.get().excludes(views.subList(passed.getOrDefault(round, 0), views.size())));
            passed.put(round, views.size());
        }
        return !isRejected(round);
    }
}
