package dev.earshot.specs;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * The identity of a process: one of p0, p1, … p(n-1).
 *
 * <p>Identities are interned, so {@code ==} compares them. They have no natural order; compare {@link #index()}.
 * An algorithm that does so treats processes differently, and is explored without their symmetry.
 */
public final class Pid {
    /** An index this far beyond all others is kept alone, so that a stray number does not fill the heap. */
    private static final int SPARSE = 1 << 16;

    private static final Map<Integer, Pid> FAR = new HashMap<>();

    private static volatile Pid[] interned = {};

    private final int index;

    private Pid(int index) {
        this.index = index;
    }

    /**
     * The process with this index, counted from 0.
     *
     * @throws IllegalArgumentException if {@code index < 0}
     */
    public static Pid of(int index) {
        Pid[] known = interned;
        return index >= 0 && index < known.length ? known[index] : intern(index);
    }

    private static synchronized Pid intern(int index) {
        if (index < 0) {
            throw new IllegalArgumentException("process index " + index + " is negative; processes count from 0");
        }
        Pid[] known = interned;
        if (index - SPARSE >= known.length) {
            return FAR.computeIfAbsent(index, Pid::new);
        }
        if (index >= known.length) {
            Pid[] grown = Arrays.copyOf(known, Math.max(16, Math.max(index + 1, 2 * known.length)));
            for (int i = known.length; i < grown.length; i++) {
                Pid far = FAR.remove(i);
                grown[i] = far == null ? new Pid(i) : far;
            }
            interned = grown;
            known = grown;
        }
        return known[index];
    }

    /** The index of this process, counted from 0. */
    public int index() {
        return index;
    }

    /** The index, so that a hash table of processes has the same order in every JVM. */
    @Override
    public int hashCode() {
        return index;
    }

    @Override
    public String toString() {
        return "p" + index;
    }
}
