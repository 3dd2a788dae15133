package dev.earshot.verifier.prove.reduction.encoding;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** How a leaf becomes clauses, and how the solver matches them. The constants are what the tiers of their names mean. */
public record ClauseEncoding(Set<EncodingFeature> features) {
    public static final ClauseEncoding LEAN = of(EncodingFeature.PARTS);
    public static final ClauseEncoding WHOLE = of(EncodingFeature.FURTHER);
    public static final ClauseEncoding EAGER = of(EncodingFeature.FURTHER, EncodingFeature.MULTI_PATTERNS);
    public static final ClauseEncoding RICH =
            of(EncodingFeature.PARTS, EncodingFeature.FURTHER, EncodingFeature.THREE_SETS, EncodingFeature.ALL_VALUES);
    public static final ClauseEncoding SENDERS = of(EncodingFeature.BY_SENDERS, EncodingFeature.FURTHER);
    public static final ClauseEncoding NARROW = of(EncodingFeature.BY_SENDERS, EncodingFeature.FEW_INSTANCES);
    public static final ClauseEncoding QUORUMS = of(EncodingFeature.BY_QUORUMS, EncodingFeature.MULTI_PATTERNS);

    /** Copies the set. */
    public ClauseEncoding {
        features = Set.copyOf(features);
    }

    private static ClauseEncoding of(EncodingFeature... features) {
        return new ClauseEncoding(Set.of(features));
    }

    /** This one with further features. */
    public ClauseEncoding with(EncodingFeature... more) {
        Set<EncodingFeature> all = new HashSet<>(features);
        all.addAll(List.of(more));
        return new ClauseEncoding(all);
    }

    /** Whether it has the feature. */
    public boolean has(EncodingFeature feature) {
        return features.contains(feature);
    }

    @Override
    public String toString() {
        return new TreeSet<>(features).toString();
    }
}
