package dev.earshot.verifier.prove.reduction.regions;

import dev.earshot.verifier.logic.formula.Term;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The regions of some sets that a process can be in, in one model. They are too many to list, so they are searched: by
 * backtracking over the attributes of a process, which jumps back to the latest attribute that a failure depends on.
 */
public final class VennDiagram {
    /** One search gives up after so many assignments. */
    private static final int MOST_TRIES = 5000;

    private final int sets;

    /** Those of the sets, and then the facts. */
    private final List<Condition> conditions = new ArrayList<>();

    private final List<BitSet> attributesOf = new ArrayList<>();
    private final List<List<Integer>> conditionsOn = new ArrayList<>();
    private final long[][] domains;
    private BitSet used = new BitSet();
    private boolean isGivenUp;
    private long steps;

    /**
     * The diagram of formulas without binders, in which one variable stands for the process.
     *
     * @param members for each set, that the process is in it
     * @param facts what holds of every process
     * @param model the value of a ground term, if it has one
     */
    public VennDiagram(List<Term> members, List<Term> facts, Function<Term, OptionalLong> model) {
        ConditionReader reader = new ConditionReader(model);
        this.sets = members.size();
        members.forEach(member -> conditions.add(reader.condition(member)));
        facts.forEach(fact -> conditions.add(reader.condition(fact)));
        this.domains = AttributeDomains.of(reader.attributes(), conditions);
        this.steps = 2 * reader.steps();
        while (conditionsOn.size() < domains.length) {
            conditionsOn.add(new ArrayList<>());
        }
        for (int i = 0; i < conditions.size(); i++) {
            BitSet attributes = conditions.get(i).attributes();
            attributesOf.add(attributes);
            for (int a = attributes.nextSetBit(0); a >= 0; a = attributes.nextSetBit(a + 1)) {
                conditionsOn.get(a).add(i);
            }
        }
    }

    /**
     * A region in which the weights of the sets add up to more than the bound: for each set, whether it is inside.
     *
     * @param leanings for each set, above 0 if a region inside it is preferred, and below 0 if one outside is
     */
    Optional<boolean[]> heavierThan(double[] weights, double bound, double[] leanings) {
        Search search = new Search(weights, bound, leanings);
        BitSet failure = search.tooLight();
        failure = failure == null ? search.from(0) : failure;
        if (failure != null) {
            used = failure.get(domains.length, domains.length + conditions.size());
            return Optional.empty();
        }
        boolean[] region = new boolean[sets];
        for (int i = 0; i < sets; i++) {
            region[i] = conditions.get(i).sign(search.values) > 0;
        }
        return Optional.of(region);
    }

    /** The indices of the facts because of which the last search found no region. */
    List<Integer> usedFacts() {
        return used.stream().boxed().toList();
    }

    /** Whether some search found no region only because it took too long. */
    boolean isGivenUp() {
        return isGivenUp;
    }

    /** The work so far: about how many conditions were read or evaluated. */
    long steps() {
        return steps;
    }

    private final class Search {
        private final double[] weights;
        private final double bound;
        private final long[] values = new long[domains.length];
        private final double[] wishes = new double[sets];
        private final int[] signs = new int[sets];
        private final List<Integer> order = new ArrayList<>();

        /** By condition, how many of its attributes are not in the order yet. */
        private final int[] missing = new int[conditions.size()];

        private int tries;

        Search(double[] weights, double bound, double[] leanings) {
            Arrays.setAll(wishes, i -> weights[i] == 0 ? Math.signum(leanings[i]) : sets * Math.signum(weights[i]));
            this.weights = weights;
            this.bound = bound;
            Arrays.fill(values, Condition.UNKNOWN);
            Arrays.setAll(signs, i -> conditions.get(i).sign(values));
            Arrays.setAll(missing, i -> attributesOf.get(i).cardinality());
            for (int next = nearest(); next >= 0; next = nearest()) {
                BitSet attributes = attributesOf.get(next);
                for (int a = attributes.nextSetBit(0); a >= 0; a = attributes.nextSetBit(a + 1)) {
                    if (!order.contains(a)) {
                        order.add(a);
                        conditionsOn.get(a).forEach(condition -> missing[condition]--);
                    }
                }
            }
        }

        /**
         * The condition whose attributes are assigned next: the heaviest set, or else the one that needs the fewest more,
         * among the sets and the facts that have been touched. So a failure comes before unrelated choices.
         */
        private int nearest() {
            steps += missing.length / 8;
            int best = -1;
            double urgency = Double.NEGATIVE_INFINITY;
            for (int i = 0; i < missing.length; i++) {
                if (missing[i] > 0
                        && (i < sets || missing[i] < attributesOf.get(i).cardinality())) {
                    double own = i < sets && weights[i] != 0 ? Math.abs(weights[i]) : -missing[i];
                    best = own > urgency ? i : best;
                    urgency = Math.max(urgency, own);
                }
            }
            return best;
        }

        /**
         * Assigns the attributes from this place on, and returns null if that succeeds. Otherwise it returns the
         * attributes that are to blame, and after them a bit for each fact that is.
         */
        @Nullable
        BitSet from(int place) {
            if (place == order.size()) {
                return null;
            }
            int attribute = order.get(place);
            BitSet culprits = new BitSet();
            long[] domain = domains[attribute];
            int first = mostWished(attribute);
            for (int i = 0; i < domain.length; i++) {
                long value = domain[(first + i) % domain.length];
                isGivenUp |= ++tries > MOST_TRIES;
                BitSet failure = isGivenUp ? new BitSet() : assign(attribute, value);
                failure = failure == null ? from(place + 1) : failure;
                if (failure == null) {
                    return null;
                }
                if (!failure.get(attribute)) {
                    culprits = failure;
                    break;
                }
                culprits.or(failure);
            }
            values[attribute] = Condition.UNKNOWN;
            update(attribute);
            return culprits;
        }

        /** The index of the value that keeps most sets as they are wished. */
        private int mostWished(int attribute) {
            int best = 0;
            double most = Double.NEGATIVE_INFINITY;
            for (int i = 0; i < domains[attribute].length; i++) {
                values[attribute] = domains[attribute][i];
                double granted = 0;
                for (int set : conditionsOn.get(attribute)) {
                    if (set < sets && signs[set] == 0) {
                        steps++;
                        granted += wishes[set] * conditions.get(set).sign(values);
                    }
                }
                best = granted > most ? i : best;
                most = Math.max(most, granted);
            }
            return best;
        }

        private @Nullable BitSet assign(int attribute, long value) {
            values[attribute] = value;
            update(attribute);
            BitSet failure = tooLight();
            for (int fact : conditionsOn.get(attribute)) {
                if (failure == null && fact >= sets && conditions.get(fact).sign(values) < 0) {
                    failure = new BitSet();
                    failure.set(domains.length + fact - sets);
                    conditions.get(fact).blame(values, failure);
                }
            }
            return failure;
        }

        private void update(int attribute) {
            for (int condition : conditionsOn.get(attribute)) {
                steps++;
                if (condition < sets) {
                    signs[condition] = conditions.get(condition).sign(values);
                }
            }
        }

        /** The attributes by which the region can no longer exceed the bound; null if it still can. */
        @Nullable
        BitSet tooLight() {
            double most = 0;
            for (int i = 0; i < sets; i++) {
                most += signs[i] > 0 || (signs[i] == 0 && weights[i] > 0) ? weights[i] : 0;
            }
            if (most > bound) {
                return null;
            }
            BitSet culprits = new BitSet();
            for (int i = 0; i < sets; i++) {
                if (signs[i] * weights[i] < 0) {
                    conditions.get(i).blame(values, culprits);
                }
            }
            return culprits;
        }
    }
}
