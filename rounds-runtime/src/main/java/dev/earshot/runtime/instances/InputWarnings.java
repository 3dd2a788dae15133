package dev.earshot.runtime.instances;

import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Says where the inputs with which a member runs may not be those that a proof or a proposer has in mind. */
public final class InputWarnings {
    private InputWarnings() {}

    /** Sentences whose subject is the process. */
    public static List<String> of(Protocol<?> protocol, boolean sharesInputs) {
        List<String> warnings = new ArrayList<>();
        if (!protocol.spec().given().isEmpty()) {
            String conditions = protocol.spec().given().stream()
                    .map(it -> '"' + it.name() + '"')
                    .collect(Collectors.joining(", "));
            warnings.add("can check only its own input against " + conditions + "; the proofs of "
                    + protocol.name() + " do not cover inputs that violate that together, so "
                    + (sharesInputs
                            ? "make sure that it also holds when several processes take the same proposal"
                            : "check them before you propose"));
        }
        return warnings;
    }
}
