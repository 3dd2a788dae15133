package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** OneThirdRule with its usual claims, and several ways to write its update. */
public abstract class OneThirdRuleVariants<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;

    OneThirdRuleVariants() {}

    /** Runs if more than two thirds were heard. */
    abstract void vote(Mailbox<V> in);

    final void adopt(V value, long votes) {
        x = value;
        if (3 * votes > 2L * n()) {
            decide(value);
        }
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (3 * in.size() > 2 * n()) {
                vote(in);
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<OneThirdRuleVariants<V>> {
        @Override
        public void specify(Spec<OneThirdRuleVariants<V>> spec) {
            spec.invariant(
                    "a decision has two thirds behind it",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide after two good rounds")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }

    public static final class NestedLoops<V extends Comparable<V>> extends OneThirdRuleVariants<V> {
        @Override
        void vote(Mailbox<V> in) {
            V best = null;
            int most = 0;
            for (V candidate : in) {
                int votes = 0;
                for (V other : in) {
                    if (other.equals(candidate)) {
                        votes++;
                    }
                }
                if (votes > most || (votes == most && candidate.compareTo(best) < 0)) {
                    best = candidate;
                    most = votes;
                }
            }
            adopt(best, most);
        }
    }

    public static final class Tally<V extends Comparable<V>> extends OneThirdRuleVariants<V> {
        @Override
        void vote(Mailbox<V> in) {
            Map<V, Integer> tally = new HashMap<>();
            for (V value : in) {
                tally.merge(value, 1, Integer::sum);
            }
            V best = null;
            int most = 0;
            for (Map.Entry<V, Integer> entry : tally.entrySet()) {
                if (entry.getValue() > most
                        || (entry.getValue() == most && entry.getKey().compareTo(best) < 0)) {
                    best = entry.getKey();
                    most = entry.getValue();
                }
                if (3 * entry.getValue() > 2 * n()) {
                    decide(entry.getKey());
                }
            }
            x = best;
        }
    }

    public static final class SortedTally<V extends Comparable<V>> extends OneThirdRuleVariants<V> {
        @Override
        void vote(Mailbox<V> in) {
            Map<V, Integer> tally = new TreeMap<>();
            in.forEach(value -> tally.put(value, tally.getOrDefault(value, 0) + 1));
            int most = Collections.max(tally.values());
            for (V value : tally.keySet()) {
                if (tally.get(value) == most) {
                    adopt(value, most);
                    return;
                }
            }
        }
    }

    public static final class Grouped<V extends Comparable<V>> extends OneThirdRuleVariants<V> {
        @Override
        void vote(Mailbox<V> in) {
            Map.Entry<V, Long> best =
                    in.stream()
                            .collect(Collectors.groupingBy(value -> value, Collectors.counting()))
                            .entrySet()
                            .stream()
                            .min(Map.Entry.<V, Long>comparingByValue()
                                    .reversed()
                                    .thenComparing(Map.Entry.comparingByKey()))
                            .orElseThrow();
            adopt(best.getKey(), best.getValue());
        }
    }

    public static final class Frequencies<V extends Comparable<V>> extends OneThirdRuleVariants<V> {
        @Override
        void vote(Mailbox<V> in) {
            List<V> all = in.stream().toList();
            int most = all.stream().mapToInt(v -> Collections.frequency(all, v)).reduce(0, Math::max);
            adopt(
                    all.stream()
                            .filter(v -> Collections.frequency(all, v) == most)
                            .sorted()
                            .findFirst()
                            .orElseThrow(),
                    most);
        }
    }
}
