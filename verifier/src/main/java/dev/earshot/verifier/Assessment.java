package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A report, with what its proved termination claims need of a real network.
 *
 * @param liveness one for each proved termination claim, in the order stated
 * @hidden
 */
@Internal
@NullMarked
public record Assessment(Report report, List<Liveness> liveness) {
    /** Copies the list. */
    public Assessment {
        liveness = List.copyOf(liveness);
    }

    /** What this claim needs, if it is a proved termination claim. */
    public Optional<Liveness> of(Report.ClaimReport claim) {
        return liveness.stream()
                .filter(each -> each.claim().equals(claim.name()))
                .findFirst();
    }

    /** The rounds that can close too early, of all claims. */
    public List<Liveness.Warning> warnings() {
        return liveness.stream().flatMap(each -> each.warnings().stream()).toList();
    }
}
