package dev.earshot.cli.report;

import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import dev.earshot.verifier.verdict.account.ClaimStatusTable.Kind;
import dev.earshot.verifier.verdict.account.OverallOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Records the status of each claim for a command that watches given runs and searches for none. Each safety claim has
 * to be evaluated. Such runs cannot refute a reachable claim, nor a termination whose good rounds do not occur.
 */
@NullMarked
public final class ObservedRunVerdicts {
    private final Protocol<?> protocol;
    private final ClaimStatusTable account;

    /** @param held for each safety claim, how often it was evaluated and true */
    public ObservedRunVerdicts(Protocol<?> protocol, Map<String, Long> held) {
        this.protocol = protocol;
        this.account = ClaimStatusTable.of(protocol.spec());
        account.leaveToVerifier();
        for (ClaimStatusTable.Entry claim : account.entries(ClaimStatus.NOT_CHECKED)) {
            if (!claim.kind().isSafety()) {
                account.record(
                        claim.name(),
                        ClaimStatus.OUT_OF_SCOPE,
                        claim.kind() == Kind.REACHABLE
                                ? "no run is searched for"
                                : "checked only where its good rounds occur");
            } else if (held.getOrDefault(claim.name(), 0L) > 0) {
                account.record(claim.name(), ClaimStatus.HOLDS);
            } else {
                account.record(claim.name(), ClaimStatus.NOT_CHECKED, "no run was seen to get that far");
            }
        }
        // only stored runs get here with unchecked claims beside stated ones
        if (UncheckedClaims.problem(protocol).isEmpty()) {
            account.allowNoClaims();
        } else if (!account.claimsNothing()) {
            account.besides(ClaimStatus.NOT_CHECKED);
        }
    }

    /** How often each safety claim is evaluated in so many rounds from the first, which is counted from 0. */
    public static <P extends RoundProcess<?, ?>> Map<String, Long> evaluations(
            Protocol<P> protocol, int first, int rounds) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (Claim<P> claim : protocol.spec().claims()) {
            if (claim.kind() != Claim.Kind.REACHABLE) {
                counts.put(
                        claim.name(),
                        IntStream.rangeClosed(0, rounds)
                                .filter(done -> ClaimWatch.isAsked(protocol, claim, first + done, done > 0))
                                .count());
            }
        }
        return counts;
    }

    /** The answer for a run that violates this claim, which ends the checking of the others. */
    public static Answer refuted(Protocol<?> protocol, String violated, Answer answer) {
        ClaimStatusTable account = ClaimStatusTable.of(protocol.spec());
        account.allowNoClaims();
        account.refute(violated);
        return answer.accounted(account, "");
    }

    /** Records that the good rounds of a termination occurred, and led to its goal. */
    public void exercised(String termination) {
        account.record(termination, ClaimStatus.HOLDS);
    }

    /** The answer for a lasso that violates no claim, and never reaches the goals of these terminations. */
    public Answer endless(List<String> terminations, Answer answer) {
        terminations.forEach(account::refute);
        return answer.accounted(account, "");
    }

    /** What the claims add up to. */
    public OverallOutcome outcome() {
        return account.outcome();
    }

    /** The answer for runs that violate no claim. */
    public Answer unrefuted(Answer answer) {
        return answer.accounted(account, gaps() + scope());
    }

    /** A line if nothing is claimed, or a claim that counts was not checked. */
    public String gaps() {
        if (account.entries().isEmpty()) {
            return account.claimsNothing()
                    ? ClaimMessages.nothingClaimed(protocol) + "\n"
                    : "  note: " + protocol.name() + " has no claims, so nothing was checked\n";
        }
        if (account.outcome() == OverallOutcome.HOLDS) {
            return "";
        }
        Optional<String> unchecked = UncheckedClaims.problem(protocol);
        if (unchecked.isPresent()) {
            return "  undecided: some claims of " + protocol.name() + " were not checked: " + unchecked.get() + "\n";
        }
        List<ClaimStatusTable.Entry> open = account.entries(ClaimStatus.NOT_CHECKED);
        return "  undecided: no run of " + protocol.name() + " was seen to test "
                + (open.isEmpty() ? "a claim" : '"' + open.get(0).name() + '"')
                + (open.size() > 1 ? " and " + (open.size() - 1) + " more" : "") + "; try sample or explore\n";
    }

    /** A line with the kinds of its claims that such runs do not decide, if it has any. */
    public String scope() {
        String kinds = account.entries().stream()
                .map(ClaimStatusTable.Entry::kind)
                .filter(kind -> !kind.isSafety())
                .distinct()
                .map(ObservedRunVerdicts::unchecked)
                .collect(Collectors.joining("; "));
        return kinds.isEmpty() ? "" : "  not checked: " + kinds + "\n";
    }

    private static String unchecked(Kind kind) {
        return switch (kind) {
            case REACHABLE -> "reachable claims";
            case TERMINATION -> "termination, unless its good rounds occurred";
            case MAJORITY -> MajorityClaim.NAME;
            case TOLERANCE -> "the crashes that good rounds tolerate";
            case INVARIANT, PROPERTY, STEP -> throw new AssertionError("every run checks a claim of the kind " + kind);
        };
    }
}
