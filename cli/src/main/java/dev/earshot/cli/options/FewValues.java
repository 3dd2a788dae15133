package dev.earshot.cli.options;

import dev.earshot.specs.lockstep.Protocol;
import java.util.Optional;

/** Tells that {@code --values} is too small for a claim to be put to the test. */
public final class FewValues {
    private FewValues() {}

    /** Empty if there are enough, or the type of inputs has no more. */
    public static Optional<String> note(Protocol<?> protocol, int n, int values, int needed) {
        boolean areTooFew = needed > 2
                && protocol.inputs().domain(values, n).size()
                        < protocol.inputs().domain(needed, n).size();
        return areTooFew
                ? Optional.of("a claim asks whether there are " + needed + " different values, which " + values
                        + " inputs may make trivial; try --values " + needed)
                : Optional.empty();
    }
}
