package dev.earshot.specs.lockstep;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.StatementLog;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.ClaimCoverage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The claims of an algorithm and its parts that their specifications do not state. Whatever gives a verdict on claims
 * asks here first; loading or deploying an algorithm does not. A protocol that a program has given other claims has none.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class UncheckedClaims {
    private UncheckedClaims() {}

    /**
     * Refuses an algorithm of which only some claims would be checked. One that states none is reported as claiming
     * nothing.
     *
     * @throws ProtocolException naming the other claims, and both ways to deal with them
     */
    public static void refuse(Protocol<?> protocol) {
        if (!protocol.spec().claims().isEmpty()
                || !protocol.spec().terminations().isEmpty()
                || protocol.spec().claimsMajority()) {
            problem(protocol).ifPresent(problem -> {
                throw new ProtocolException(
                        "some claims of " + protocol.type().getSimpleName() + " would not be checked: " + problem);
            });
        }
    }

    /** The code that has stated nothing and is not left out, with what to do. */
    public static Optional<String> problem(Protocol<?> protocol) {
        return Optional.of(String.join("; ", coverage(protocol).problems())).filter(text -> !text.isEmpty());
    }

    /** The names of the code that has stated nothing and is left out. */
    public static List<String> leftOut(Protocol<?> protocol) {
        return leavesOut(protocol) ? coverage(protocol).leftOut() : List.of();
    }

    private static boolean leavesOut(Protocol<?> protocol) {
        return !StatementLog.of(protocol.spec()).leftOut().isEmpty()
                || protocol.parts.stream().anyMatch(UncheckedClaims::leavesOut);
    }

    private static ClaimCoverage coverage(Protocol<?> protocol) {
        if (protocol.coverage == null) {
            protocol.coverage = protocol.hasClaimsOfClass ? coverage(protocol, Set.of()) : ClaimCoverage.COMPLETE;
        }
        return protocol.coverage;
    }

    private static ClaimCoverage coverage(Protocol<?> protocol, Set<String> leftOutAround) {
        Set<String> leftOut = new HashSet<>(leftOutAround);
        leftOut.addAll(StatementLog.of(protocol.spec()).leftOut());
        return protocol.parts.stream()
                .map(part -> coverage(part, leftOut))
                .reduce(ClaimCoverage.of(protocol.type(), protocol.spec(), leftOut), ClaimCoverage::and);
    }
}
