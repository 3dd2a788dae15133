package dev.earshot.verifier.report;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import dev.earshot.verifier.verdict.VerdictScope;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The answer of a successful verification in one sentence, with every premise of the claims that it names.
 *
 * <pre>
 * PROVED  LeaderVote for all n: agreement, irrevocability, validity; "all decide" in its good rounds
 * </pre>
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ClosingSentence {
    /** What the sentence begins with. */
    public static final String PROVED = "PROVED  ";

    /** The same where the author claims only that some states are reachable. */
    public static final String REACHED = "REACHED  ";

    /** Where an author states only invariants, up to so many are named. */
    private static final int NAMED_INVARIANTS = 4;

    private ClosingSentence() {}

    /** The sentence, without a newline; empty unless all claims hold, and one of them is proved or reached. */
    public static Optional<String> of(Report report) {
        return report.exitCode() == 0 ? ofReached(report).or(() -> ofProved(report)) : Optional.empty();
    }

    /** What a failed report adds if runs break invariants or terminations, and all goals are proved without them. */
    static Optional<String> besideRefuted(Report report) {
        List<ClaimReport> goals = ClaimList.stated(report).stream()
                .filter(claim -> ClaimAccounting.isGoal(report, claim))
                .toList();
        long refuted = report.claims().stream()
                .filter(claim -> claim.verdict() instanceof Verdict.Refuted
                        && List.of("invariant", "lemma").contains(claim.kind()))
                .count();
        boolean missesGoal = report.claims().stream()
                .anyMatch(claim -> ClaimList.isTermination(claim) && claim.verdict() instanceof Verdict.Refuted);
        if ((refuted == 0 && !missesGoal)
                || goals.isEmpty()
                || !goals.stream().allMatch(claim -> claim.verdict() instanceof Verdict.Proved)) {
            return Optional.empty();
        }
        String exceptions = exceptions(report, goals);
        String without = refuted == 0 ? "" : "without the false " + (refuted == 1 ? "invariant " : "invariants ");
        return Optional.of("proved " + without + scope(goals) + ": " + safety(report, goals)
                + (exceptions.isEmpty() ? "" : "; " + exceptions));
    }

    private static Optional<String> ofReached(Report report) {
        List<ClaimReport> stated = ClaimList.stated(report).stream()
                .filter(claim -> !ClaimList.isPremise(claim))
                .toList();
        if (stated.isEmpty() || !stated.stream().allMatch(claim -> claim.kind().equals("reachable"))) {
            return Optional.empty();
        }
        return Optional.of(REACHED + report.protocol() + ": "
                + stated.stream().map(ClosingSentence::name).collect(Collectors.joining(", "))
                + "; no property or invariant was verified");
    }

    private static Optional<String> ofProved(Report report) {
        List<ClaimReport> proved = report.claims().stream()
                // of an assumption it is mostly shown only that it can be met
                .filter(claim -> claim.verdict() instanceof Verdict.Proved && !ClaimList.isPremise(claim))
                .toList();
        if (proved.isEmpty()) {
            return Optional.empty();
        }
        List<ClaimReport> stated =
                ClaimList.stated(report).stream().filter(proved::contains).toList();
        List<ClaimReport> told = stated.isEmpty() ? proved : stated;
        String safety = safety(
                report,
                told.stream()
                        .filter(claim -> !ClaimList.isTermination(claim) && !isOfCrashes(claim))
                        .toList());
        List<ClaimReport> terminations =
                told.stream().filter(ClaimList::isTermination).toList();
        return Optional.of(PROVED + report.protocol() + " " + scope(told) + ": "
                + Stream.of(
                                Stream.of(safety),
                                terminations.stream().map(ClosingSentence::termination),
                                told.stream()
                                        .filter(ClosingSentence::isOfCrashes)
                                        .map(ClosingSentence::name),
                                Stream.of(exceptions(report, told)),
                                blocking(report).stream())
                        .flatMap(parts -> parts)
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("; ")));
    }

    private static boolean isOfCrashes(ClaimReport claim) {
        return claim.kind().equals(ClaimStatusTable.Kind.TOLERANCE.id());
    }

    /** A reader of the last line must not take a safe algorithm that blocks for a correct one. */
    private static Optional<String> blocking(Report report) {
        return report.details()
                .terminations()
                .diagnosisOf(TerminationDiagnosis.UNCLAIMED)
                .filter(it -> it.answer() == TerminationDiagnosis.Answer.BLOCKS)
                .map(it -> "but " + it.headline());
    }

    private static String scope(List<ClaimReport> claims) {
        List<String> constraints = claims.stream()
                .flatMap(claim -> ((Verdict.Proved) claim.verdict()).constraints().stream())
                .distinct()
                .toList();
        String conditions = new VerdictScope(claims.stream()
                        .flatMap(claim -> ClaimList.standing(claim).premises().stream())
                        .distinct()
                        .toList())
                .conditions();
        String scope =
                "for " + new Verdict.Proved(constraints).reach() + (conditions.isEmpty() ? "" : ", if " + conditions);
        return constraints.isEmpty() && conditions.isEmpty() ? scope : "(" + scope + ")";
    }

    /** The goals by name, and the number of the claims that serve their proof. */
    private static String safety(Report report, List<ClaimReport> claims) {
        List<ClaimReport> goals = claims.stream()
                .filter(claim -> ClaimAccounting.isGoal(report, claim))
                .toList();
        List<ClaimReport> named =
                goals.isEmpty() ? claims.stream().limit(NAMED_INVARIANTS).toList() : goals;
        List<String> names = new ArrayList<>();
        for (ClaimReport claim : named) {
            names.add((name(claim) + " " + ClaimAccounting.rounds(report, claim)).strip());
        }
        int others = claims.size() - named.size();
        return String.join(", ", names) + (others == 0 ? "" : " and " + Columns.count(others, "more claim"));
    }

    private static String exceptions(Report report, List<ClaimReport> claims) {
        List<String> names = claims.stream()
                .filter(claim -> ClaimAccounting.isOnlyOfComputedResults(report, claim))
                .map(ClosingSentence::name)
                .toList();
        return names.isEmpty() ? "" : "forwarded decisions need not satisfy " + String.join(", ", names);
    }

    private static String termination(ClaimReport claim) {
        return name(claim) + " in its good rounds"
                + claim.scope().of(Premise.Kind.START).stream()
                        .map(start -> " from \"" + start + '"')
                        .collect(Collectors.joining());
    }

    private static String name(ClaimReport claim) {
        return claim.name().matches("[\\w-]+") ? claim.name() : '"' + claim.name() + '"';
    }
}
