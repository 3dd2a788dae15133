package dev.earshot.verifier.verdict.account;

import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.loading.SpecificationLookup;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What every command says in the same words about the claims that it checked. */
public final class ClaimMessages {
    private ClaimMessages() {}

    /** The line for {@link OverallOutcome#NOTHING_CLAIMED}, with the likely slip and without a line break. */
    public static String nothingClaimed(Protocol<?> protocol) {
        return nothingClaimed(protocol.name(), UncheckedClaims.problem(protocol).orElseGet(() -> advice(protocol)));
    }

    /** The line for {@link OverallOutcome#NOTHING_CLAIMED}, for the protocol of this name and with this advice. */
    public static String nothingClaimed(String protocol, String advice) {
        return "NOTHING CLAIMED  " + protocol + " has no claims, so nothing was verified; " + advice;
    }

    private static String advice(Protocol<?> protocol) {
        return SpecificationLookup.all(protocol.type()).isEmpty()
                ? "give " + protocol.type().getName() + " a nested Specification"
                : "state an invariant, property, step, reachable state or termination in specify: premises do not count";
    }

    /** The note that lists the code whose claims the specification leaves out, if there is any. */
    public static Optional<String> leftOut(Protocol<?> protocol) {
        return Optional.of(UncheckedClaims.leftOut(protocol))
                .filter(names -> !names.isEmpty())
                .map(names -> "left out, and not checked: " + String.join(", ", names));
    }

    /** The note of a search, which takes the assumptions for granted, if a condition is enforced. */
    public static Optional<String> uncheckedEnforcement(Spec<?> spec) {
        return spec.enforced()
                .map(it -> "only verify checks that the enforced \"" + it.name() + "\" implies the assumptions");
    }

    /** The line of a search on the claims that only the verifier checks, if there are any. */
    public static Optional<String> leftToVerifier(Spec<?> spec) {
        List<String> names = ClaimStatusTable.of(spec).entries().stream()
                .filter(claim -> claim.kind().needsVerifier())
                .map(claim -> '"' + claim.name() + '"')
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("not checked: " + String.join(" and ", names) + ", which "
                        + (names.size() == 1 ? "needs" : "need") + " verify");
    }

    /** The claims with the rounds that they are limited to, as in {@code agreement, locked (after Vote)}. */
    public static String names(Spec<?> spec, Collection<String> claims) {
        return claims.stream()
                .map(claim -> rounds(spec, claim).isEmpty() ? claim : claim + " (" + rounds(spec, claim) + ")")
                .collect(Collectors.joining(", "));
    }

    /** The rounds that a claim is limited to, as in {@code after Vote} or {@code in Vote and Decide}; or empty. */
    public static String rounds(Spec<?> spec, String claim) {
        return spec.claims().stream()
                .filter(it -> it.name().equals(claim) && !it.after().isEmpty())
                .map(it -> it.after().stream()
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(" and ", it.kind() == Spec.Claim.Kind.STEP ? "in " : "after ", "")))
                .findFirst()
                .orElse("");
    }
}
