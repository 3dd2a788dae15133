package dev.earshot.verifier.report.diagram;

import java.util.HashMap;
import java.util.Map;

/** Keeps equal values once, since long runs repeat themselves. */
final class ValueInterner<T> {
    private static final int MOST = 1 << 14;

    private final Map<T, T> known = new HashMap<>();

    /** The value, or an equal one that was given recently. */
    T of(T value) {
        if (known.size() == MOST) {
            known.clear();
        }
        return known.computeIfAbsent(value, same -> same);
    }
}
