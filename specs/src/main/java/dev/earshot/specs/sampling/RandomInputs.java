package dev.earshot.specs.sampling;

import dev.earshot.specs.lockstep.Inputs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** Random inputs of a group: mostly two or three values, in any proportion. */
@NullMarked
final class RandomInputs {
    /** Whole numbers are sometimes drawn from minus this to this. */
    private static final int WIDE = 128;
    /** A third value is not tried where two already give more inputs than this. */
    private static final int MANY = 256;

    private final Inputs inputs;
    private final int n;
    private final RandomGenerator random;
    private final Map<Integer, List<Object>> domains = new HashMap<>();

    RandomInputs(Inputs inputs, int n, RandomGenerator random) {
        this.inputs = inputs;
        this.n = n;
        this.random = random;
    }

    /** The inputs made of so many values; empty if there are none, or too many to list. */
    List<Object> domain(int values) {
        return domains.computeIfAbsent(values, count -> {
            try {
                return inputs.domain(count, n);
            } catch (IllegalArgumentException e) {
                return List.of();
            }
        });
    }

    /** How many inputs were listed so far. */
    long listed() {
        return domains.values().stream().mapToLong(List::size).sum();
    }

    /** The inputs of p0, p1, …; empty if none can be made. */
    List<Object> next() {
        int manner = random.nextInt(16);
        List<Object> domain = domain(manner < 10 || domain(2).size() > MANY ? 2 : 3);
        if (domain.isEmpty() || (manner >= 14 && inputs.isReadable())) {
            domain = domain(domain.isEmpty() ? 1 : n);
        }
        if (domain.isEmpty()) {
            return List.of();
        }
        List<Object> palette = new ArrayList<>();
        int size = manner >= 14 ? n : manner < 10 ? 2 : 3;
        int first = random.nextInt(domain.size());
        for (int i = 0; i < size; i++) {
            palette.add(domain.get(domain.size() > size ? random.nextInt(domain.size()) : (first + i) % domain.size()));
        }
        if (manner == 13 && (inputs.type() == Integer.class || inputs.type() == Long.class)) {
            int bound = random.nextBoolean() ? 2 : WIDE;
            palette.replaceAll(any -> inputs.parse(Integer.toString(random.nextInt(-bound, bound + 1))));
        }
        List<Object> drawn = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            int left = n - drawn.size();
            int count = manner == 15 ? 1 : i == size - 1 ? left : random.nextInt(left + 1);
            drawn.addAll(Collections.nCopies(count, palette.get(i)));
        }
        for (int p = random.nextInt(4) == 0 ? n : 1; p < n; p++) {
            Collections.swap(drawn, p, random.nextInt(p + 1));
        }
        return drawn;
    }
}
