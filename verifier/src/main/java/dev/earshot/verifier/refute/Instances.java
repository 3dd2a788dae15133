package dev.earshot.verifier.refute;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A protocol with small values of its parameters.
 *
 * @param loader makes it with other parameters
 * @param parameters their names
 */
public record Instances<P extends RoundProcess<?, ?>>(Counterexamples.Loader<P> loader, List<String> parameters) {
    /** Parameters are tried up to this many more than there are processes. */
    private static final int BEYOND = 1;

    /** Of many parameters fewer values are tried, so that they have at most this many combinations. */
    private static final int MOST_TRIED = 4096;

    /** Copies the list. */
    public Instances {
        parameters = List.copyOf(parameters);
    }

    /** The instances of a protocol, with its claims. */
    public static <P extends RoundProcess<?, ?>> Instances<P> of(Protocol<P> protocol) {
        return new Instances<>(
                values -> values.equals(protocol.parameters()) ? protocol : protocol.withParameters(values),
                List.copyOf(protocol.parameters().keySet()));
    }

    /** All instances that its constraints allow among n processes, the smallest values first. */
    public List<Protocol<P>> among(int n) {
        List<Map<String, Integer>> candidates = List.of(Map.of());
        int largest = n + BEYOND;
        while (largest > 1 && Math.pow(largest + 1, parameters.size()) > MOST_TRIED) {
            largest--;
        }
        for (String parameter : parameters) {
            List<Map<String, Integer>> longer = new ArrayList<>();
            for (Map<String, Integer> candidate : candidates) {
                for (int value = 0; value <= largest && longer.size() < MOST_TRIED; value++) {
                    Map<String, Integer> more = new LinkedHashMap<>(candidate);
                    more.put(parameter, value);
                    longer.add(more);
                }
            }
            candidates = longer;
        }
        return candidates.stream()
                .flatMap(candidate -> allowed(n, candidate).stream())
                .toList();
    }

    private Optional<Protocol<P>> allowed(int n, Map<String, Integer> candidate) {
        try {
            return Optional.of(loader.load(candidate))
                    .filter(protocol -> protocol.brokenConstraint(n).isEmpty());
        } catch (ProtocolException e) {
            return Optional.empty();
        }
    }
}
