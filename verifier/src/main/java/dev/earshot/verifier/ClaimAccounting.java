package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Sets the verdicts of a report against the claims that the author wrote.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ClaimAccounting {
    private ClaimAccounting() {}

    /** The claims of a report on code that cannot be read. */
    public static List<ClaimReport> unread(Protocol<?> protocol, Map<String, Trace> refuting) {
        Map<String, String> kinds = new HashMap<>();
        ClaimStatusTable.of(protocol.spec())
                .entries()
                .forEach(claim -> kinds.put(claim.name(), claim.kind().id()));
        List<ClaimReport> refuted = new ArrayList<>();
        refuting.forEach((claim, run) -> refuted.add(new ClaimReport(
                claim,
                kinds.getOrDefault(claim, Violation.DEFINEDNESS),
                run.violation()
                        .map(Violation::where)
                        .map(Place::of)
                        .orElse(new Place(protocol.type().getName(), "", 0)),
                new Verdict.Refuted(run, List.of()),
                "",
                List.of())));
        return refuted;
    }

    /** The claims of a report. One that was asked for and has no verdict is unknown, so every format shows it. */
    public static List<ClaimReport> claims(Protocol<?> protocol, Set<String> asked, List<ClaimReport> verdicts) {
        ClaimStatusTable account = ClaimStatusTable.of(protocol.spec());
        account.select(asked);
        verdicts.forEach(claim -> record(account, claim));
        List<ClaimReport> all = new ArrayList<>(verdicts);
        for (ClaimStatusTable.Entry missing : account.entries(ClaimStatus.NOT_CHECKED)) {
            Verdict unknown = new Verdict.Unknown("it was not checked", Optional.empty(), "");
            all.add(new ClaimReport(
                    missing.name(),
                    missing.kind().id(),
                    new Place(protocol.type().getName(), "", 0),
                    unknown,
                    "",
                    List.of()));
        }
        return all;
    }

    /** Whether this name asks that no operation fails. */
    public static boolean isDefinedness(String claim) {
        return claim.equals(Violation.DEFINEDNESS) || claim.equals(Obligations.DEFINEDNESS);
    }

    /** A new account of the report. */
    public static ClaimStatusTable of(Report report) {
        ClaimStatusTable account = ClaimStatusTable.empty();
        ReportDetails known = report.details();
        known.stated().forEach(claim -> account.add(claim.name(), claim.kind()));
        account.select(known.asked());
        if (known.asked().stream().anyMatch(ClaimAccounting::isDefinedness)) {
            account.allowNoClaims();
        }

        report.claims().forEach(claim -> record(account, claim));
        if (!report.refusals().isEmpty()) {
            account.besides(ClaimStatus.REFUSED);
            account.entries(ClaimStatus.NOT_CHECKED)
                    .forEach(claim -> account.record(claim.name(), ClaimStatus.REFUSED, "the code cannot be read"));
        }
        return account;
    }

    private static void record(ClaimStatusTable account, ClaimReport claim) {
        if (account.has(claim.name())) {
            account.record(
                    claim.name(), statusOf(claim.verdict()), claim.verdict().strength());
        } else {
            account.besides(statusOf(claim.verdict()));
        }
    }

    private static ClaimStatus statusOf(Verdict verdict) {
        if (verdict instanceof Verdict.Refuted) {
            return ClaimStatus.REFUTED;
        }
        if (verdict instanceof Verdict.Vacuous) {
            return ClaimStatus.REFUSED;
        }
        return verdict.isGood() ? ClaimStatus.HOLDS : ClaimStatus.UNDECIDED;
    }

    /** Whether the code was read, and the author claims nothing of it. */
    public static boolean claimsNothing(Report report) {
        return report.refusals().isEmpty() && of(report).claimsNothing();
    }

    /** The rounds that a verdict is limited to, as in {@code after Vote}; empty for all rounds. */
    public static String rounds(Report report, ClaimReport claim) {
        return report.details().rounds().getOrDefault(claim.name(), "");
    }

    /** Whether the claim is among the {@link Goals}. */
    public static boolean isGoal(Report report, ClaimReport claim) {
        return report.details().goals().contains(claim.name());
    }

    /** Whether {@code Consensus.claim} has added the claim for the proof of the others. */
    public static boolean isLemmaOfConsensus(Report report, ClaimReport claim) {
        return report.details().lemmasOfConsensus().contains(claim.name());
    }

    /** Whether the claim is made only of results that processes compute themselves, and not of told ones. */
    public static boolean isOnlyOfComputedResults(Report report, ClaimReport claim) {
        return report.details().ofComputedResults().contains(claim.name());
    }

    /** Whether inference has found the claim, now or for a lemma file. Such a claim has no source file. */
    public static boolean isInferred(ClaimReport claim) {
        return claim.where().file().equals("inferred");
    }

    /** Another reading of the report's protocol, with the lemmas that the verification has inferred or loaded. */
    public static RoundSystem withLemmas(Report report, RoundSystem system) {
        return report.details()
                .inferred()
                .map(it -> it.addLemmas().apply(system))
                .orElse(system);
    }

    /** Whether the claim is unknown only because the verification does not examine it beside a refutation. */
    public static boolean isUnexamined(Report report, ClaimReport claim) {
        return report.details()
                .inferred()
                .filter(it -> it.unexamined().contains(claim.name()))
                .isPresent();
    }

    /** The report as a verification gives it that takes everything from the cache. */
    public static Report asCached(Report it) {
        List<ClaimReport> claims =
                it.claims().stream().map(ClaimAccounting::asCached).toList();
        return new Report(
                it.protocol(),
                it.className(),
                it.rounds(),
                it.relations(),
                it.refusals(),
                claims,
                it.validation(),
                it.explored(),
                it.stoppedByClock(),
                it.environment(),
                it.secondOpinion(),
                Duration.ZERO,
                it.details());
    }

    private static ClaimReport asCached(ClaimReport it) {
        List<ObligationReport> all = it.obligations().stream()
                .map(one ->
                        new ObligationReport(one.name(), one.where(), one.verdict(), one.effort(), Duration.ZERO, true))
                .toList();
        return new ClaimReport(it.name(), it.kind(), it.where(), it.verdict(), it.scope(), all, it.diagnosis());
    }
}
