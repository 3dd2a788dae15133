package dev.earshot.cli.verify;

import dev.earshot.cli.console.Interruption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.cli.report.Answer;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.variation.Sweep.Finding;
import dev.earshot.verifier.variation.Sweep.Point;
import dev.earshot.verifier.verdict.account.ClaimMessages;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Records the status of each claim for {@code explain} and {@code sweep}. Their questions cover only some kinds of
 * claims. Before they succeed, the other claims are checked too, unless the user has named those that count.
 */
@NullMarked
final class ExplainSweepVerdicts {
    /** Asks about some claims at one point of a sweep. */
    interface Points {
        Point at(Set<String> claims, Map<String, Integer> values) throws InterruptedException;
    }

    private final Protocol<?> protocol;
    private final Set<String> named;
    private final Verifier verifier;
    private final ClaimStatusTable account;
    private final StringBuilder lines = new StringBuilder();
    private Optional<Report> asWritten = Optional.empty();

    /** @param named the claims of {@code --claim} */
    ExplainSweepVerdicts(Protocol<?> protocol, List<String> named, Verifier verifier) {
        this.protocol = protocol;
        this.named = Set.copyOf(named);
        this.verifier = verifier;
        this.account = ClaimStatusTable.of(protocol.spec());
        account.select(named);
    }

    /** The whole answer, if there is no claim to ask about. */
    static Optional<Answer> nothingClaimed(Protocol<?> protocol) {
        return Optional.of(ClaimStatusTable.of(protocol.spec()))
                .filter(ClaimStatusTable::claimsNothing)
                .map(account -> new Answer(Exit.HOLDS, "", Protocols.named(protocol), Map.of("claims", 0))
                        .accounted(account, ClaimMessages.nothingClaimed(protocol) + "\n"));
    }

    /** The report of {@code verify} on the algorithm as it is written. It is made once. */
    Report asWritten() throws InterruptedException {
        if (asWritten.isEmpty()) {
            asWritten = Optional.of(Interruption.possible(verifier::cancel, () -> verifier.verify(protocol, named)));
        }
        return asWritten.get();
    }

    /** An answer of {@code explain}, which succeeds only if {@code verify} does. */
    Answer explained(Answer answer) throws InterruptedException {
        if (answer.exit() != Exit.HOLDS) {
            open().forEach(claim -> account.record(claim, ClaimStatus.UNDECIDED, "verify gives its verdict"));
            return answer.accounted(account, "");
        }
        Report report = asWritten();
        String failures = Reports.of(List.of(report)).failures();
        return answer.accounted(
                ClaimAccounting.of(report),
                failures.isEmpty()
                        ? ""
                        : failures + "  this is about the unchanged algorithm; run verify for details\n");
    }

    /** The answer of a sweep. */
    Answer swept(SweepAnswer sweep, Points points) throws InterruptedException {
        Answer answer = sweep.answer();
        account.leaveToVerifier();
        List<Point> counting = sweep.counting();
        counting.forEach(point -> record(sweep.claims(), point));
        if (answer.exit() == Exit.HOLDS && !open().isEmpty()) {
            Set<String> safety = open(ClaimStatusTable.Kind::isSafety);
            List<Map<String, Integer>> grid =
                    counting.stream().map(Point::parameters).toList();
            if (counting.get(0).isAllowed()) {
                verifyFamily(grid);
            }
            checkEach(grid, points);
            if (counting.get(0).isAllowed() && !safety.isEmpty()) {
                checkExcluded(sweep.points(), safety, points);
            }
        }
        if (counting.stream().anyMatch(point -> point.finding() == Finding.EXPLORED)) {
            ClaimMessages.uncheckedEnforcement(protocol.spec())
                    .ifPresent(note -> lines.append("  note: " + note + "\n"));
        }
        ClaimMessages.leftToVerifier(protocol.spec())
                .filter(any -> named.isEmpty())
                .ifPresent(note -> lines.append("  note: " + note + "\n"));
        return answer.accounted(account, lines.toString());
    }

    /** One verification usually settles them all. What it refutes may still hold at the points. */
    private void verifyFamily(List<Map<String, Integer>> grid) throws InterruptedException {
        for (ClaimStatusTable.Entry claim : holding(protocol.withParameters(grid.get(0)), open())) {
            if (claim.kind() != ClaimStatusTable.Kind.REACHABLE || isReached(claim.name(), grid)) {
                account.record(claim.name(), ClaimStatus.HOLDS, claim.why());
            } else {
                String why = "was reached only with other values";
                account.record(claim.name(), ClaimStatus.UNDECIDED, why);
                lines.append("  UNKNOWN outside the table: \"" + claim.name() + "\" " + why
                        + "; --claim names the claims that count\n");
            }
        }
    }

    /** The witness for the family may have parameters outside the grid. */
    private boolean isReached(String claim, List<Map<String, Integer>> grid) throws InterruptedException {
        for (Map<String, Integer> values : grid) {
            if (holding(protocol.withParameters(values).fixed(), Set.of(claim)).stream()
                    .anyMatch(it -> it.name().equals(claim))) {
                return true;
            }
        }
        return false;
    }

    private List<ClaimStatusTable.Entry> holding(Protocol<?> member, Set<String> claims) throws InterruptedException {
        Report report = Interruption.possible(verifier::cancel, () -> verifier.verify(member, claims));
        return ClaimAccounting.of(report).entries(ClaimStatus.HOLDS);
    }

    /** A reachable claim needs one point, and the others all points. Ends at the first failure. */
    private void checkEach(List<Map<String, Integer>> grid, Points points) throws InterruptedException {
        Set<String> reachable = open(kind -> kind == ClaimStatusTable.Kind.REACHABLE);
        Set<String> others = open(kind -> kind != ClaimStatusTable.Kind.REACHABLE);
        for (int i = 0; i < grid.size() && !others.isEmpty(); i++) {
            if (!passes(others, points.at(others, grid.get(i)))) {
                return;
            }
        }
        for (String claim : reachable) {
            Point point = points.at(Set.of(claim), grid.get(0));
            for (int i = 1; i < grid.size() && point.finding() == Finding.UNKNOWN; i++) {
                point = points.at(Set.of(claim), grid.get(i));
            }
            if (!passes(Set.of(claim), point)) {
                return;
            }
        }
    }

    /** An excluded point that holds suggests a weaker constraint, which a claim outside the table may forbid. */
    private void checkExcluded(List<Point> table, Set<String> claims, Points points) throws InterruptedException {
        for (Point cell : table) {
            if (!cell.isAllowed() && holds(cell)) {
                noteFailure(points.at(claims, cell.parameters()));
            }
        }
    }

    private boolean passes(Set<String> claims, Point point) {
        record(claims, point);
        noteFailure(point);
        return holds(point);
    }

    private void noteFailure(Point point) {
        if (!holds(point)) {
            lines.append("  " + point.finding() + " outside the table, at " + (point.isAllowed() ? "" : "the excluded ")
                    + String.join(" ", SweepAnswer.values(point)) + ": " + point.detail()
                    + "; --claim names the claims that count\n");
        }
    }

    private void record(Set<String> claims, Point point) {
        claims.forEach(claim ->
                account.record(claim, holds(point) ? ClaimStatus.HOLDS : ClaimStatus.UNDECIDED, point.detail()));
        point.run().flatMap(Trace::violation).ifPresent(violation -> account.refute(violation.claim()));
    }

    private static boolean holds(Point point) {
        return point.finding() == Finding.PROVED || point.finding() == Finding.EXPLORED;
    }

    private Set<String> open() {
        return open(kind -> true);
    }

    private Set<String> open(Predicate<ClaimStatusTable.Kind> kinds) {
        return account.entries(ClaimStatus.NOT_CHECKED).stream()
                .filter(claim -> kinds.test(claim.kind()))
                .map(ClaimStatusTable.Entry::name)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
