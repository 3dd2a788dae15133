package dev.earshot.verifier.pipeline.verdicts;

import dev.earshot.specs.Spec.Claim;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Selects claims by name, and quotes the names. */
public final class ClaimNames {
    private ClaimNames() {}

    /** Those of the wanted claims, in their order. */
    public static List<String> names(List<? extends Claim<?>> claims, Predicate<Claim<?>> wanted) {
        return claims.stream().filter(wanted).map(Claim::name).toList();
    }

    /** Those of the claims with a wanted verdict. */
    public static Set<String> claimsWith(List<ClaimReport> claims, Predicate<Verdict> wanted) {
        return claims.stream()
                .filter(claim -> wanted.test(claim.verdict()))
                .map(ClaimReport::name)
                .collect(Collectors.toSet());
    }

    /** As in {@code "a", "b"}. */
    public static String quoted(List<String> claims) {
        return claims.stream().map(claim -> "\"" + claim + "\"").collect(Collectors.joining(", "));
    }
}
