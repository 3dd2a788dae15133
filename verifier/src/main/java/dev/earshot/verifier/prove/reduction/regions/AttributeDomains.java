package dev.earshot.verifier.prove.reduction.regions;

import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.prove.reduction.regions.Condition.Comparison;
import dev.earshot.verifier.prove.reduction.regions.Condition.Operand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The values that are tried for each attribute: the constants that it is compared with, also through other attributes,
 * and a few beside them. Three attributes that must all differ may lack a value, which costs a needless lemma.
 */
final class AttributeDomains {
    /** Attributes that are compared with each other. */
    private static final class Kind {
        final NavigableSet<Long> constants = new TreeSet<>();
        boolean isOrdered;
        boolean isShared;
    }

    private AttributeDomains() {}

    /** The values by attribute. */
    static long[][] of(int attributes, List<Condition> conditions) {
        List<Comparison> comparisons = new ArrayList<>();
        conditions.forEach(condition -> condition.forEachComparison(comparisons::add));
        Kind[] kinds = new Kind[attributes];
        Arrays.setAll(kinds, any -> new Kind());
        for (Comparison comparison : comparisons) {
            if (comparison.left().isAttribute() && comparison.right().isAttribute()) {
                Kind kept = kinds[comparison.left().attribute()];
                Kind merged = kinds[comparison.right().attribute()];
                Arrays.setAll(kinds, i -> kinds[i].equals(merged) ? kept : kinds[i]);
                kept.isShared = true;
            }
        }
        for (Comparison comparison : comparisons) {
            boolean isLeft = comparison.left().isAttribute();
            Kind kind = kinds[(isLeft ? comparison.left() : comparison.right()).attribute()];
            Operand other = isLeft ? comparison.right() : comparison.left();
            kind.isOrdered |= comparison.relation() != Operator.EQ;
            if (!other.isAttribute()) {
                kind.constants.add(other.constant());
            }
        }
        long[][] domains = new long[attributes][];
        Arrays.setAll(domains, i -> values(kinds[i]));
        return domains;
    }

    private static long[] values(Kind kind) {
        NavigableSet<Long> values = new TreeSet<>(kind.constants);
        values.add(values.isEmpty() ? 0 : values.first() - 1);
        if (kind.isOrdered) {
            kind.constants.forEach(constant -> values.add(constant + 1));
        }
        if (kind.isShared) {
            values.add(values.last() + 1);
        }
        long[] all = new long[values.size()];
        int next = 0;
        for (long value : values) {
            all[next++] = value;
        }
        return all;
    }
}
