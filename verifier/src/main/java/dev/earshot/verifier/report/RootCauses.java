package dev.earshot.verifier.report;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.InferenceSummary;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Divides the claims that do not hold into causes and consequences. A consequence rests on a cause, fails for the very
 * reason that a cause states, or was not examined beside a refuted cause. So a report with a claim that does not hold has
 * a cause.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class RootCauses {
    /** The kinds of claim that say of a premise of all claims that it can be met. */
    static final Set<String> PREMISES = Set.of("assumption", "given");

    private final Report report;
    private final ReportStyle style;
    private final List<ClaimReport> causes = new ArrayList<>();
    private final List<Consequence> consequences = new ArrayList<>();

    /**
     * A claim that needs no look before its cause is mended.
     *
     * @param isUnexamined whether the verification has left it aside
     * @param isStated whether the author has stated it, so that Earshot has not added it
     * @hidden
     */
    public record Consequence(ClaimReport claim, ClaimReport cause, boolean isUnexamined, boolean isStated) {
        /** Why it does not hold, as a clause. */
        public String reason() {
            if (isUnexamined) {
                return "it is " + Explanation.waitingFor(cause);
            }
            return claim.verdict() instanceof Verdict.Given given
                    ? Explanation.resting(given)
                    : "it is " + claim.verdict().strength() + " for the same reason as \"" + cause.name() + "\"";
        }
    }

    private RootCauses(Report report, ReportStyle style) {
        this.report = report;
        this.style = style;
        List<ClaimReport> failing = report.claims().stream()
                .filter(claim -> !claim.verdict().isGood())
                .sorted(Comparator.comparingInt(this::rank).thenComparing(claim -> !isOpenGoal(claim)))
                .toList();
        for (ClaimReport claim : failing) {
            boolean isUnexamined = ClaimAccounting.isUnexamined(report, claim);
            causes.stream()
                    .filter(cause -> isUnexamined ? cause.verdict() instanceof Verdict.Refuted : follows(claim, cause))
                    .findFirst()
                    .ifPresentOrElse(
                            cause -> consequences.add(new Consequence(
                                    claim,
                                    cause,
                                    isUnexamined,
                                    ClaimList.stated(report).contains(claim))),
                            () -> causes.add(claim));
        }
    }

    /** Those of one report. */
    public static RootCauses of(Report report) {
        return new RootCauses(report, ReportStyle.FOR_PROGRAMS);
    }

    /** The same causes, explained in this style. */
    public RootCauses in(ReportStyle other) {
        return new RootCauses(report, other);
    }

    /** What to look at first is lowest. A false invariant may be a wrong guess; a false property is a wrong algorithm. */
    private int rank(ClaimReport claim) {
        Verdict verdict = claim.verdict();
        if (verdict instanceof Verdict.Refuted) {
            return Explanation.isAuxiliary(claim) ? 1 : 0;
        }
        if (verdict instanceof Verdict.Vacuous) {
            return 2;
        }
        if (verdict instanceof Verdict.NotInductive) {
            return 3;
        }
        if (verdict instanceof Verdict.Given || ClaimAccounting.isUnexamined(report, claim)) {
            return 7;
        }
        if (bareReason(claim).isEmpty()) {
            return 4;
        }
        return Explanation.isAuxiliary(claim) ? 6 : 5;
    }

    /** Whether inference stopped at this claim. A lemma for it may close the others, so it comes first. */
    private boolean isOpenGoal(ClaimReport claim) {
        return report.details().inferred().flatMap(InferenceSummary::open).equals(Optional.of(claim.name()));
    }

    private static boolean follows(ClaimReport claim, ClaimReport cause) {
        if (claim.verdict() instanceof Verdict.Given given) {
            return given.claims().contains(cause.name());
        }
        if (claim.verdict() instanceof Verdict.Vacuous
                && cause.verdict() instanceof Verdict.Vacuous
                && PREMISES.contains(cause.kind())) {
            return true;
        }
        return VerdictKind.of(claim.verdict()) == VerdictKind.of(cause.verdict())
                && bareReason(claim).isPresent()
                && bareReason(claim).equals(bareReason(cause));
    }

    /** The reason why its obligations are open, if the verdict has no goal, hint or run of its own. */
    private static Optional<String> bareReason(ClaimReport claim) {
        if (claim.obligations().isEmpty()) {
            return Optional.empty();
        }
        if (claim.verdict() instanceof Verdict.Vacuous vacuous) {
            return Optional.of(vacuous.why());
        }
        return claim.verdict() instanceof Verdict.Unknown unknown
                        && unknown.leaf().isBlank()
                        && unknown.hint().isBlank()
                        && claim.diagnosis().isEmpty()
                ? Optional.of(unknown.why())
                : Optional.empty();
    }

    /** The causes: refuted, vacuous, not inductive, unknown, and otherwise as stated. */
    public List<ClaimReport> causes() {
        return List.copyOf(causes);
    }

    /** All other claims that do not hold. */
    public List<Consequence> consequences() {
        return List.copyOf(consequences);
    }

    /** Why the claim is a consequence; empty if it holds or is a cause. */
    public Optional<Consequence> consequence(ClaimReport claim) {
        return consequences.stream().filter(each -> each.claim().equals(claim)).findFirst();
    }

    /** All claims: the causes, then the others as stated. */
    public List<ClaimReport> claims() {
        return Stream.concat(causes.stream(), report.claims().stream().filter(claim -> !causes.contains(claim)))
                .toList();
    }

    /** The consequences, in groups that one line can speak of. */
    List<List<Consequence>> groups() {
        Map<List<Object>, List<Consequence>> groups = consequences.stream()
                .collect(Collectors.groupingBy(
                        each -> List.of(
                                each.cause().name(), each.claim().verdict().strength(), each.isUnexamined()),
                        LinkedHashMap::new,
                        Collectors.toList()));
        return List.copyOf(groups.values());
    }

    /** The cause that is explained in full, if there is any: most likely one mistake breaks all. */
    public List<ClaimReport> explained() {
        return causes.stream().limit(1).toList();
    }

    /** Why a claim does not hold, with one run or goal at most; ends in a newline. */
    public String explanation(ClaimReport claim, Replays replays) {
        long alike = consequences.stream()
                .filter(each -> each.cause().equals(claim) && !each.isUnexamined())
                .filter(each -> !(each.claim().verdict() instanceof Verdict.Given))
                .count();
        return Explanation.brief(report, claim, alike, replays, style);
    }

    /** Why a claim does not hold, in one line without a newline. */
    public String line(ClaimReport claim, Replays replays) {
        return Explanation.line(report, claim, replays);
    }

    /** The {@link #explanations}, then a line for each group of consequences. Empty if all holds. */
    public String text(Replays replays) {
        return explanations(replays)
                + groups().stream().map(group -> Explanation.line(group) + "\n").collect(Collectors.joining());
    }

    /** All causes: the first one explained, the others in a line each. */
    String explanations(Replays replays) {
        List<ClaimReport> explained = explained();
        return blocks(explained, causes.subList(explained.size(), causes.size()), replays);
    }

    /**
     * The causes besides one whose run has been shown, in a line each. If that run breaks only an invariant, a run against
     * a property is explained too.
     */
    private String explanationsAfter(ClaimReport shown, Replays replays) {
        List<ClaimReport> others =
                causes.stream().filter(cause -> !cause.equals(shown)).toList();
        int explained = rank(causes.get(0)) < rank(shown) ? 1 : 0;
        return Stream.of(
                        TerminationText.of(report, shown, replays, style),
                        blocks(others.subList(0, explained), others.subList(explained, others.size()), replays))
                .filter(block -> !block.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    /** The {@link #explanations}, or those after a run that has been shown. */
    String explanationsBesides(Optional<ClaimReport> shown, Replays replays) {
        return shown.map(claim -> explanationsAfter(claim, replays)).orElseGet(() -> explanations(replays));
    }

    /** A cause that is not explained. In a short text the command has a line of its own, to be copied. */
    private String mention(ClaimReport cause, Replays replays) {
        return lineAndCommand(cause, replays) + TerminationText.of(report, cause, replays, style);
    }

    private String lineAndCommand(ClaimReport cause, Replays replays) {
        return style.hasFormulas()
                ? line(cause, replays) + "\n"
                : line(cause, Replays.none()) + "\n"
                        + replays.command(cause.verdict())
                                .map(command -> "  replay:  " + command + "\n")
                                .orElse("");
    }

    private String blocks(List<ClaimReport> explained, List<ClaimReport> named, Replays replays) {
        List<String> blocks = new ArrayList<>();
        explained.forEach(cause -> blocks.add(explanation(cause, replays)));
        if (!named.isEmpty()) {
            blocks.add(named.stream().map(cause -> mention(cause, replays)).collect(Collectors.joining()));
        }
        return String.join("\n", blocks);
    }

    /** The line of a claim. Definedness has none, so it is the line that throws, or that is not proved safe. */
    public static Place where(ClaimReport claim) {
        if (claim.where().line() > 0) {
            return claim.where();
        }
        Optional<Trace> run = VerdictKind.trace(claim.verdict());
        return run.flatMap(Trace::violation)
                .map(Violation::where)
                .map(Place::of)
                .filter(place -> place.line() > 0)
                .or(() -> run.flatMap(trace -> ThrowingLine.of(trace, claim.where())))
                .or(() -> Explanation.open(claim).stream()
                        .map(ObligationReport::where)
                        .findFirst())
                .orElse(claim.where());
    }
}
