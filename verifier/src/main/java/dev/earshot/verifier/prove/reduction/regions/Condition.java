package dev.earshot.verifier.prove.reduction.regions;

import dev.earshot.verifier.logic.formula.Operator;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/** A formula about the attributes of one process, which are numbered. It has three values, as some may be unknown. */
sealed interface Condition {
    /** The value of an attribute that has none yet. */
    long UNKNOWN = Long.MIN_VALUE;

    static Condition of(boolean value) {
        return new Junction(value, List.of());
    }

    /** 1 if it holds of these attributes, -1 if it does not, and 0 if that depends on the unknown ones. */
    int sign(long[] attributes);

    /** Adds attributes whose values suffice for the sign, which must not be 0. */
    void blame(long[] attributes, BitSet into);

    Condition negated();

    void forEachComparison(Consumer<Comparison> action);

    default BitSet attributes() {
        BitSet all = new BitSet();
        forEachComparison(comparison -> comparison.addAttributes(all));
        return all;
    }

    /** An attribute; or a constant, for which the attribute is -1. */
    record Operand(int attribute, long constant) {
        static Operand of(long constant) {
            return new Operand(-1, constant);
        }

        boolean isAttribute() {
            return attribute >= 0;
        }

        long value(long[] attributes) {
            return attribute >= 0 ? attributes[attribute] : constant;
        }
    }

    /** @param isPositive whether it says that the relation holds, and not that it fails */
    record Comparison(Operator relation, Operand left, Operand right, boolean isPositive) implements Condition {
        @Override
        public int sign(long[] attributes) {
            long a = left.value(attributes);
            long b = right.value(attributes);
            if (a == UNKNOWN || b == UNKNOWN) {
                return 0;
            }
            boolean holds = relation == Operator.EQ ? a == b : relation == Operator.LT ? a < b : a <= b;
            return holds == isPositive ? 1 : -1;
        }

        @Override
        public void blame(long[] attributes, BitSet into) {
            addAttributes(into);
        }

        private void addAttributes(BitSet into) {
            if (left.isAttribute()) {
                into.set(left.attribute());
            }
            if (right.isAttribute()) {
                into.set(right.attribute());
            }
        }

        @Override
        public Condition negated() {
            return new Comparison(relation, left, right, !isPositive);
        }

        @Override
        public void forEachComparison(Consumer<Comparison> action) {
            action.accept(this);
        }
    }

    /** @param isAll whether it is a conjunction, and not a disjunction */
    record Junction(boolean isAll, List<Condition> parts) implements Condition {
        /** The junction without its constant parts. */
        static Condition of(boolean isAll, List<Condition> parts) {
            List<Condition> open = new ArrayList<>();
            for (Condition part : parts) {
                if (!(part instanceof Junction constant && constant.parts().isEmpty())) {
                    open.add(part);
                } else if (constant.isAll() != isAll) {
                    return part;
                }
            }
            return open.size() == 1 ? open.get(0) : new Junction(isAll, open);
        }

        @Override
        public int sign(long[] attributes) {
            int deciding = isAll ? -1 : 1;
            int result = -deciding;
            for (int i = 0; i < parts.size() && result != deciding; i++) {
                int sign = parts.get(i).sign(attributes);
                result = sign == -deciding ? result : sign;
            }
            return result;
        }

        @Override
        public void blame(long[] attributes, BitSet into) {
            for (Condition part : parts) {
                if (part.sign(attributes) == (isAll ? -1 : 1)) {
                    part.blame(attributes, into);
                    return;
                }
            }
            parts.forEach(part -> part.blame(attributes, into));
        }

        @Override
        public Condition negated() {
            List<Condition> negations = new ArrayList<>();
            parts.forEach(part -> negations.add(part.negated()));
            return new Junction(!isAll, negations);
        }

        @Override
        public void forEachComparison(Consumer<Comparison> action) {
            parts.forEach(part -> part.forEachComparison(action));
        }
    }
}
