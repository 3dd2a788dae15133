package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.clauses.CandidateClause;
import dev.earshot.verifier.infer.clauses.LiteralValuation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The counterexamples to one goal, the lemmas that exclude some of them, and a cheap choice that excludes all. */
final class CounterexampleCover {
    private static final class Candidate {
        final CandidateLemma lemma;
        final double price;
        final BitSet excluded = new BitSet();
        /** From 0 to 1; breaks ties. */
        final double strength;

        Candidate(CandidateLemma lemma, double price, double strength) {
            this.price = price;
            this.lemma = lemma;
            this.strength = strength;
        }

        double worth(BitSet left) {
            BitSet both = (BitSet) left.clone();
            both.and(excluded);
            return both.isEmpty() ? 0 : (both.cardinality() + strength / 10) / price;
        }
    }

    private final List<List<LiteralValuation>> states = new ArrayList<>();
    private final Map<CandidateLemma, Candidate> candidates = new LinkedHashMap<>();

    int counterexamples() {
        return states.size();
    }

    int candidates() {
        return candidates.size();
    }

    /** Adds a counterexample, and returns the clauses that exclude it. */
    List<CandidateClause> add(List<LiteralValuation> state) {
        List<CandidateClause> excluding = new ArrayList<>();
        for (Candidate each : candidates.values()) {
            if (each.lemma.clause().excludes(state)) {
                each.excluded.set(states.size());
                excluding.add(each.lemma.clause());
            }
        }
        states.add(state);
        return excluding;
    }

    /** Makes the lemma a candidate, unless it is one. */
    void offer(CandidateLemma lemma, double price, double strength) {
        candidates.computeIfAbsent(lemma, any -> {
            Candidate candidate = new Candidate(lemma, price, strength);
            candidate.excluded.or(excludedBy(lemma));
            return candidate;
        });
    }

    void retain(Predicate<CandidateLemma> isWelcome) {
        candidates.keySet().removeIf(isWelcome.negate());
    }

    private BitSet excludedBy(CandidateLemma lemma) {
        BitSet excluded = new BitSet();
        IntStream.range(0, states.size())
                .filter(i -> lemma.excludes(states.get(i)))
                .forEach(excluded::set);
        return excluded;
    }

    /** A greedy choice, the most useful first, for the counterexamples that the given lemmas leave. */
    List<CandidateLemma> choice(List<CandidateLemma> given) {
        BitSet wanted = new BitSet();
        candidates.values().forEach(each -> wanted.or(each.excluded));
        given.forEach(lemma -> wanted.andNot(excludedBy(lemma)));
        List<Candidate> chosen = new ArrayList<>();
        BitSet left = (BitSet) wanted.clone();
        while (!left.isEmpty()) {
            Candidate best = Collections.max(candidates.values(), Comparator.comparingDouble(each -> each.worth(left)));
            chosen.add(best);
            left.andNot(best.excluded);
        }
        for (Candidate each : List.copyOf(chosen)) {
            if (wanted.stream()
                    .allMatch(i -> chosen.stream().anyMatch(other -> !other.equals(each) && other.excluded.get(i)))) {
                chosen.remove(each);
            }
        }
        return chosen.stream().map(each -> each.lemma).toList();
    }
}
