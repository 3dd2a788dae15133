package dev.earshot.experiments.run;

import dev.earshot.experiments.BadExperimentException;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** What processes propose. */
final class ProposedInputs {
    private ProposedInputs() {}

    /**
     * The inputs of p0, p1, … in one instance, as given.
     *
     * @throws BadExperimentException if they are not
     * @throws ProtocolException if no random ones are found
     */
    static <P extends RoundProcess<?, ?>> List<Object> of(
            Protocol<P> protocol, int n, String how, SplittableRandom random) {
        return of(protocol, domain(protocol, n), n, how, random);
    }

    /** The values from which n processes choose. */
    static List<Object> domain(Protocol<?> protocol, int n) {
        return protocol.inputs().domain(Math.max(2, n), n);
    }

    /** The inputs from a {@link #domain} that many instances share. */
    static <P extends RoundProcess<?, ?>> List<Object> of(
            Protocol<P> protocol, List<Object> domain, int n, String how, SplittableRandom random) {
        List<Object> inputs = any(domain, n, how, random);
        if (!how.equals("random")) {
            try {
                protocol.requireGiven(inputs);
            } catch (IllegalArgumentException e) {
                throw new BadExperimentException(List.of("inputs is '" + how + "': " + e.getMessage()
                        + "; choose random inputs, which always meet the condition"));
            }
            return inputs;
        }
        for (int tried = 1; protocol.givenBrokenBy(inputs).isPresent(); tried++) {
            if (tried == Protocol.TRIES) {
                throw protocol.noneGiven(n);
            }
            inputs = any(domain, n, how, random);
        }
        return inputs;
    }

    private static List<Object> any(List<Object> domain, int n, String how, SplittableRandom random) {
        List<Object> inputs = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            int place = switch (how) {
                case "different" -> p % domain.size();
                case "equal" -> domain.size() - 1;
                case "random" -> random.nextInt(domain.size());
                default -> throw new AssertionError("inputs " + how);
            };
            inputs.add(domain.get(place));
        }
        return inputs;
    }
}
