package dev.earshot.verifier.logic.formula.structure;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The integers over which a variable ranges. Immutable, so structures share it. */
@NullMarked
final class IntegerDomain {
    static final IntegerDomain EMPTY = new IntegerDomain(new long[0]);

    private final long[] members;

    private IntegerDomain(long[] members) {
        this.members = members;
    }

    static IntegerDomain range(long smallest, long largest) {
        return new IntegerDomain(LongStream.rangeClosed(smallest, largest).toArray());
    }

    /** Keeps the order of the collection. */
    static IntegerDomain of(Collection<Long> members) {
        return new IntegerDomain(members.stream().mapToLong(Long::longValue).toArray());
    }

    /**
     * Returns the union with a range, in ascending order and without repetitions. It uses no stream, since it runs for
     * each key that a structure stores.
     */
    IntegerDomain withRange(long smallest, long largest) {
        int added = largest < smallest ? 0 : Math.toIntExact(Math.subtractExact(largest, smallest) + 1);
        long[] union = Arrays.copyOf(members, members.length + added);
        for (int i = 0; i < added; i++) {
            union[members.length + i] = smallest + i;
        }
        Arrays.sort(union);
        int distinct = 0;
        for (int i = 0; i < union.length; i++) {
            if (distinct == 0 || union[i] != union[distinct - 1]) {
                union[distinct++] = union[i];
            }
        }
        return new IntegerDomain(Arrays.copyOf(union, distinct));
    }

    int size() {
        return members.length;
    }

    /** Returns one member, counted from 0. */
    long get(int index) {
        return members[index];
    }

    List<Value> values() {
        return Arrays.stream(members).<Value>mapToObj(Value.Int::new).toList();
    }
}
