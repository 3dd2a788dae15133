package dev.earshot.specs.account;

import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.util.stream.Collectors;

/** What every command says in the same words about the claims that it checked. */
public final class Wording {
    private Wording() {}

    /** The line for {@link Outcome#NOTHING_CLAIMED}, with the likely slip and without a line break. */
    public static String nothingClaimed(Protocol<?> protocol) {
        return "NOTHING CLAIMED  " + protocol.name() + " has no claims, so nothing was checked; give it a static"
                + " nested class that implements Specification";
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
