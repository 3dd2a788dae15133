package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * What inference has contributed to a report.
 *
 * @param statements Java for {@code specify}
 * @param rounds by invariant, the rounds that it is limited to
 * @param addLemmas adds the lemmas to another reading of the protocol, as claims that are still to be proved
 * @param open the claim whose goal the search could not close
 * @param unexamined the claims for which nothing was inferred, since another claim is refuted
 * @param inputs with these, a caller can verify again from the stated invariants alone
 * @hidden
 */
@Internal
@NullMarked
public record InferenceSummary(
        List<String> statements,
        Map<String, String> rounds,
        UnaryOperator<RoundSystem> addLemmas,
        Optional<String> open,
        Set<String> unexamined,
        Inputs inputs) {
    /** What the verification was given. */
    public record Inputs(Protocol<?> protocol, Options options, Reader reader, ProofStore store) {}
}
