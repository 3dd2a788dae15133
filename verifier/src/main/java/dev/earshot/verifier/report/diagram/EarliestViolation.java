package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Where a run that violates a claim first goes wrong: the earliest violation of another invariant. */
@NullMarked
public final class EarliestViolation {
    private EarliestViolation() {}

    /** Empty if no other invariant breaks before the claim does. */
    public static Optional<Violation> of(Trace trace) {
        if (trace.protocol().isEmpty()
                || trace.schedule().start().isPresent()
                || trace.violation().filter(it -> !it.isIndeterminate()).isEmpty()) {
            return Optional.empty();
        }
        Protocol<?> protocol = trace.protocol().get();
        String refuted = trace.violation().orElseThrow().claim();
        return protocol.spec().claims().stream()
                .filter(claim -> claim.kind() == Claim.Kind.INVARIANT)
                .flatMap(claim -> violation(protocol, trace, claim.name()).stream())
                .min(Comparator.comparingInt(Violation::round)
                        .thenComparing(it -> !it.claim().equals(refuted)))
                .filter(it -> !it.claim().equals(refuted));
    }

    private static Optional<Violation> violation(Protocol<?> protocol, Trace trace, String claim) {
        try {
            return Trace.execute(protocol, trace.schedule(), claim)
                    .violation()
                    .filter(it -> it.claim().equals(claim));
        } catch (ProtocolException | Lockstep.Unalterable e) {
            // an invariant that throws has its own verdict
            return Optional.empty();
        }
    }
}
