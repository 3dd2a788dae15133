package dev.earshot.verifier.report;

import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.verdict.Premise;
import dev.earshot.verifier.verdict.VerdictScope;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The verdicts of a short report. Claims with the same verdict and premises share a heading that states both. What the
 * author did not write takes one line, under a heading that has all its premises.
 *
 * <pre>
 * PROVED for all n
 *   property      agreement    LeaderVote.java:84
 *   termination   all decide   LeaderVote.java:85
 *     good rounds: coordinator-hears-majority, then coordinator-heard-by-all, then majority
 *   also definedness and 4 lemmas (3 inferred); earshot verify --verbose lists all
 * </pre>
 */
@NullMarked
final class ClaimList {
    /** Stands beside a premise of which the proof shows no more. */
    static final String CAN_BE_MET = "can be met";

    /** What an author cares for most is first. */
    private static final List<String> KINDS =
            List.of("property", "step", "termination", "tolerance", "majority", "invariant", "lemma", "reachable");

    /** A longer name of a claim does not widen its column. */
    private static final int NAME_WIDTH = 52;

    /** The claims under one heading: those with a row of their own, and those that share the last line. */
    private record Group(List<ClaimReport> rows, List<ClaimReport> lemmas) {}

    private final Report report;
    private final Map<String, Group> byHeading = new LinkedHashMap<>();

    private ClaimList(Report report, RootCauses causes) {
        this.report = report;
        List<ClaimReport> stated = stated(report);
        Stream.concat(
                        causes.causes().stream(),
                        stated.stream().filter(claim -> claim.verdict().isGood()))
                .forEach(claim -> group(claim).rows().add(claim));
        report.claims().stream()
                .filter(claim -> claim.verdict().isGood() && !stated.contains(claim))
                .forEach(this::addUnstated);
    }

    /** The lines, without newlines. */
    static List<String> lines(Report report, RootCauses causes) {
        List<String> lines = new ClaimList(report, causes).lines();
        causes.groups().forEach(group -> lines.add(Explanation.line(group)));
        return lines;
    }

    /** The claims that the author wrote, by kind. */
    static List<ClaimReport> stated(Report report) {
        ClaimStatusTable account = ClaimAccounting.of(report);
        return report.claims().stream()
                .filter(claim -> account.has(claim.name()) && !ClaimAccounting.isLemmaOfConsensus(report, claim))
                .sorted(Comparator.comparingInt(claim -> KINDS.indexOf(claim.kind())))
                .toList();
    }

    static boolean isTermination(ClaimReport claim) {
        return claim.kind().equals("termination");
    }

    /** The premises of a verdict besides its good rounds. */
    static VerdictScope standing(ClaimReport claim) {
        return new VerdictScope(claim.scope().premises().stream()
                .filter(premise -> !isOfGoodRounds(premise))
                .toList());
    }

    private static boolean isOfGoodRounds(Premise premise) {
        return premise.kind() == Premise.Kind.GOOD_ROUND || premise.kind() == Premise.Kind.START;
    }

    private Group group(ClaimReport claim) {
        String conditions = standing(claim).conditions();
        String heading = Stream.of(
                        claim.verdict().strength(),
                        TextReport.constants(claim),
                        conditions.isEmpty() ? "" : "if " + conditions)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return byHeading.computeIfAbsent(heading, any -> new Group(new ArrayList<>(), new ArrayList<>()));
    }

    private void addUnstated(ClaimReport claim) {
        byHeading.values().stream()
                .filter(group -> !group.rows().isEmpty() && covers(group.rows().get(0), claim))
                .findFirst()
                .map(Group::lemmas)
                .orElseGet(() ->
                        isLemma(claim) ? group(claim).lemmas() : group(claim).rows())
                .add(claim);
    }

    /** Whether the heading of one claim is true of the other. */
    private static boolean covers(ClaimReport row, ClaimReport other) {
        return other.verdict() instanceof Verdict.Proved
                && other.verdict().equals(row.verdict())
                && standing(row).premises().containsAll(other.scope().premises());
    }

    private static boolean isLemma(ClaimReport claim) {
        return !isDefinedness(claim) && !isPremise(claim) && claim.verdict() instanceof Verdict.Proved;
    }

    private static boolean isDefinedness(ClaimReport claim) {
        return claim.kind().equals("definedness");
    }

    static boolean isPremise(ClaimReport claim) {
        return RootCauses.PREMISES.contains(claim.kind());
    }

    private List<String> lines() {
        Columns columns = new Columns().limiting(1, NAME_WIDTH);
        for (Group group : byHeading.values()) {
            for (ClaimReport claim : group.rows()) {
                columns.row(claim.kind(), claim.name(), claim.where().toString(), remark(claim));
            }
        }
        Iterator<String> rows = columns.lines().iterator();
        List<String> lines = new ArrayList<>();
        byHeading.forEach((heading, group) -> {
            lines.add(heading);
            for (ClaimReport claim : group.rows()) {
                lines.add("  " + rows.next());
                goodRounds(claim).forEach(line -> lines.add("    " + line));
            }
            if (!group.lemmas().isEmpty()) {
                lines.add("  " + (group.rows().isEmpty() ? "" : "also ") + counted(group.lemmas()));
            }
        });
        return lines;
    }

    private String remark(ClaimReport claim) {
        return isOnlySatisfiable(claim) ? CAN_BE_MET : ClaimAccounting.rounds(report, claim);
    }

    /** A premise is not proved to hold, unless the rounds enforce it. */
    static boolean isOnlySatisfiable(ClaimReport claim) {
        return isPremise(claim)
                && claim.verdict() instanceof Verdict.Proved
                && claim.scope().of(Premise.Kind.ENFORCED).isEmpty();
    }

    private List<String> goodRounds(ClaimReport claim) {
        String good = new VerdictScope(claim.scope().premises().stream()
                        .filter(ClaimList::isOfGoodRounds)
                        .toList())
                .conditions();
        List<String> lines = new ArrayList<>(good.isEmpty() ? List.of() : List.of("good rounds: " + good));
        LivenessRequirements.of(report, claim)
                .ifPresent(needs -> needs.remarksBelowClaim().forEach(remark -> lines.add("progress: " + remark)));
        return lines;
    }

    private String counted(List<ClaimReport> unstated) {
        List<String> parts = new ArrayList<>();
        if (unstated.stream().anyMatch(ClaimList::isDefinedness)) {
            parts.add("definedness");
        }
        long lemmas = unstated.stream().filter(ClaimList::isLemma).count();
        long inferred = unstated.stream().filter(ClaimAccounting::isInferred).count();
        if (lemmas > 0) {
            parts.add(Columns.count(lemmas, "lemma") + (inferred == 0 ? "" : " (" + inferred + " inferred)"));
        }
        List<ClaimReport> premises =
                unstated.stream().filter(ClaimList::isPremise).toList();
        if (!premises.isEmpty()) {
            boolean areAll =
                    report.claims().stream().filter(ClaimList::isPremise).allMatch(premises::contains);
            List<String> names =
                    premises.stream().map(claim -> '"' + claim.name() + '"').toList();
            parts.add("that " + (areAll ? "the premises" : Columns.listed(names)) + " can be met");
        }
        return Columns.listed(parts) + (lemmas == 0 ? "" : "; earshot verify --verbose lists all");
    }
}
