package dev.earshot.verifier.reduction.encoding;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** How a leaf becomes clauses, and how the solver matches them. The constants are what the tiers of their names mean. */
public record Encoding(Set<Feature> features) {
    public static final Encoding LEAN = of(Feature.PARTS);
    public static final Encoding WHOLE = of(Feature.FURTHER);
    public static final Encoding TRIPLES = of(Feature.ONLY_THREE_SETS);
    public static final Encoding EAGER = of(Feature.FURTHER, Feature.MULTI_PATTERNS);
    public static final Encoding RICH = of(Feature.PARTS, Feature.FURTHER, Feature.THREE_SETS, Feature.ALL_VALUES);
    public static final Encoding SENDERS = of(Feature.BY_SENDERS, Feature.FURTHER);
    public static final Encoding NARROW = of(Feature.BY_SENDERS, Feature.FEW_INSTANCES);
    public static final Encoding QUORUMS = of(Feature.BY_QUORUMS, Feature.MULTI_PATTERNS);
    public static final Encoding SIDES = QUORUMS.with(Feature.FIRST_POSITIONS, Feature.BOTH_SIDES);
    public static final Encoding SPARSE = QUORUMS.with(Feature.FIRST_POSITIONS, Feature.FEW_PAIRS);
    public static final Encoding SHALLOW = NARROW.with(Feature.LATE_WITNESSES);

    /** Copies the set. */
    public Encoding {
        features = Set.copyOf(features);
    }

    private static Encoding of(Feature... features) {
        return new Encoding(Set.of(features));
    }

    /** This one with further features. */
    public Encoding with(Feature... more) {
        Set<Feature> all = new HashSet<>(features);
        all.addAll(List.of(more));
        return new Encoding(all);
    }

    /** Whether it has the feature. */
    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    @Override
    public String toString() {
        return new TreeSet<>(features).toString();
    }
}
