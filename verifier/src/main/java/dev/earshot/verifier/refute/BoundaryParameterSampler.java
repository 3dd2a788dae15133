package dev.earshot.verifier.refute;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/**
 * Random values of the parameters that the constraints allow, mostly such that one more or one less is not allowed: a
 * wrong threshold shows where it has no slack.
 */
@NullMarked
final class BoundaryParameterSampler<P extends RoundProcess<?, ?>> {
    /** So many values are tried for a group; all from 0 to n + 1, if they are no more. */
    private static final int MOST_TRIED = 256;
    /** Where no values near n are allowed, some up to this are tried. */
    private static final int FAR = 1024;

    private record Group(int n, List<Integer> values) {}

    private final Protocol<P> protocol;
    private final List<String> names;
    private final RandomGenerator random;
    private final Map<List<Integer>, Optional<Protocol<P>>> loaded = new HashMap<>();
    private final Map<Group, Boolean> allowed = new HashMap<>();
    private final Map<Integer, List<List<Integer>>> known = new HashMap<>();

    BoundaryParameterSampler(Protocol<P> protocol, RandomGenerator random) {
        this.protocol = protocol;
        this.names = List.copyOf(protocol.parameters().keySet());
        this.random = random;
        loaded.put(List.copyOf(protocol.parameters().values()), Optional.of(protocol));
    }

    /** Whether values were found with which n processes can run. */
    boolean allows(int n) {
        return !among(n).isEmpty();
    }

    /** The protocol for a group that is allowed; equal values give the same object. */
    Protocol<P> next(int n) {
        List<Integer> values = among(n).get(random.nextInt(among(n).size()));
        if (!names.isEmpty() && random.nextInt(5) > 0) {
            int first = random.nextInt(names.size());
            for (int i = 0; i < names.size(); i++) {
                values = atEdge(n, values, (first + i) % names.size());
            }
        }
        return load(values).orElseThrow();
    }

    /**
     * As {@link #next}, but mostly with no parameter that can be lowered, or none that can be raised: quorums are
     * smallest there.
     */
    Protocol<P> corner(int n) {
        if (names.size() < 2 || random.nextInt(4) == 0) {
            return next(n);
        }
        List<Integer> values = among(n).get(random.nextInt(among(n).size()));
        int step = random.nextInt(3) == 0 ? 1 : -1;
        int first = random.nextInt(names.size());
        for (int i = 0; i < names.size(); i++) {
            values = moved(n, values, (first + i) % names.size(), step);
        }
        return load(values).orElseThrow();
    }

    /** Prefers an end that a constraint sets to the end of the range. */
    private List<Integer> atEdge(int n, List<Integer> values, int index) {
        int step = random.nextBoolean() ? 1 : -1;
        List<Integer> edge = moved(n, values, index, step);
        boolean trivial = edge.get(index) == 0 || edge.get(index) > n;
        return trivial && random.nextInt(4) > 0 ? moved(n, values, index, -step) : edge;
    }

    private List<Integer> moved(int n, List<Integer> values, int index, int step) {
        List<Integer> edge = values;
        while (true) {
            List<Integer> further = new ArrayList<>(edge);
            further.set(index, edge.get(index) + step);
            if (further.get(index) < 0 || further.get(index) > n + 1 || !isAllowed(n, further)) {
                return edge;
            }
            edge = further;
        }
    }

    private List<List<Integer>> among(int n) {
        return known.computeIfAbsent(n, any -> {
            List<List<Integer>> found = new ArrayList<>();
            double all = Math.pow(n + 2, names.size());
            for (int i = 0; i < Math.min(all, MOST_TRIED); i++) {
                found.add(all <= MOST_TRIED ? digits(i, n + 2) : drawn(n + 2));
            }
            // narrow constraints are met near what they allow in a smaller group
            for (List<Integer> smaller :
                    all > MOST_TRIED ? known.getOrDefault(n - 1, List.of()) : List.<List<Integer>>of()) {
                found.add(smaller.stream().map(it -> it + random.nextInt(2)).toList());
            }
            found.add(List.copyOf(protocol.parameters().values()));
            found.removeIf(values -> !isAllowed(n, values));
            for (int far = 16; found.isEmpty() && far <= FAR; far *= 2) {
                found.add(Collections.nCopies(names.size(), far));
                found.removeIf(values -> !isAllowed(n, values));
            }
            return found.stream().distinct().limit(MOST_TRIED).toList();
        });
    }

    private List<Integer> digits(int number, int base) {
        List<Integer> digits = new ArrayList<>();
        for (int rest = number; digits.size() < names.size(); rest /= base) {
            digits.add(rest % base);
        }
        return digits;
    }

    private List<Integer> drawn(int bound) {
        return names.stream()
                .map(name -> random.nextInt(random.nextInt(3) == 0 ? 2 : bound))
                .toList();
    }

    private boolean isAllowed(int n, List<Integer> values) {
        return allowed.computeIfAbsent(new Group(n, values), group -> {
            try {
                return load(values)
                        .filter(it -> it.brokenConstraint(n).isEmpty())
                        .isPresent();
            } catch (RuntimeException e) {
                // the code of a constraint may throw, which has an obligation of its own
                return false;
            }
        });
    }

    private Optional<Protocol<P>> load(List<Integer> values) {
        return loaded.computeIfAbsent(values, any -> {
            Map<String, Integer> parameters = new LinkedHashMap<>();
            names.forEach(name -> parameters.put(name, values.get(parameters.size())));
            try {
                return Optional.of(protocol.withParameters(parameters));
            } catch (ProtocolException e) {
                return Optional.empty();
            }
        });
    }
}
