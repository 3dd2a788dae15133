package dev.earshot.verifier.variation;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ClaimAccounting;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.ValuesNeeded;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.verdict.VerdictScope;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The verdicts on a family of algorithms: one text with many values of its parameters. Values that the constraints
 * exclude are tried too, which shows whether the constraints ask for more than is needed.
 *
 * @param <P> the processes
 */
public final class Sweep<P extends RoundProcess<?, ?>> {
    /** {@link #groups} lists the allowed sizes up to this one. */
    public static final int LARGEST_GROUP = 64;

    /** Values that the constraints allow in no group up to this size count as excluded. */
    private static final int LARGEST_ALLOWING_GROUP = 10_000;

    /** What is known of the claims for some values. */
    public enum Finding {
        /** All are proved. */
        PROVED,
        /** All hold in every run of the one group, with the input values that the claims call for. */
        EXPLORED,
        /** An executed run breaks one, or its code throws. */
        REFUTED,
        UNKNOWN
    }

    /**
     * One member of the family.
     *
     * @param isAllowed whether the constraints allow it; if not, it was tried without them
     * @param detail how far the finding reaches, or why nothing is known
     * @param run what refutes it, if anything does
     */
    public record Point(
            Map<String, Integer> parameters, boolean isAllowed, Finding finding, String detail, Optional<Trace> run) {}

    private final Protocol<P> family;
    private final Set<String> claims;
    private final Verifier verifier;
    private volatile boolean isCancelled;
    private Report general;

    /**
     * @param claims the names of those that count; other invariants only serve the proofs
     * @throws IllegalArgumentException if there is none
     */
    public Sweep(Protocol<P> family, Set<String> claims, Verifier verifier) {
        if (claims.isEmpty()) {
            throw new IllegalArgumentException("a sweep of " + family.name() + " is asked about no claim");
        }
        this.family = family;
        this.claims = Set.copyOf(claims);
        this.verifier = verifier;
    }

    /**
     * The member with these values as constants, for every n that its constraints allow.
     *
     * @throws ProtocolException if the constructor refuses the values
     */
    public Point forEveryGroup(Map<String, Integer> values) {
        Protocol<P> member = family.withParameters(values).fixed();
        boolean isAllowed = isAllowed(member);
        return judged(values, isAllowed, verifier.verify(isAllowed ? member : unconstrained(member), claims));
    }

    static boolean isAllowed(Protocol<?> member) {
        return IntStream.rangeClosed(1, LARGEST_ALLOWING_GROUP)
                .anyMatch(n -> member.brokenConstraint(n).isEmpty());
    }

    /** The whole family, as far as its constraints allow it. */
    Point forAllParameters() {
        return judged(verifier.verify(family, claims));
    }

    /** What a report on the whole family says. The claims may be proved without invariants that are false. */
    Point judged(Report report) {
        boolean isProved = report.refusals().isEmpty()
                && asked(report).stream().allMatch(claim -> claim.verdict().isGood())
                && report.claims().stream()
                        .allMatch(claim -> claim.verdict().isGood() || claim.verdict() instanceof Verdict.Refuted);
        return isProved ? proved(Map.of(), true, report) : judged(Map.of(), true, report);
    }

    private Point judged(Map<String, Integer> values, boolean isAllowed, Report report) {
        for (ClaimReport claim : asked(report)) {
            if (claim.verdict() instanceof Verdict.Refuted refuted) {
                return refuted(values, isAllowed, claim.name(), refuted.trace());
            }
        }
        return obstacle(report)
                .map(why -> new Point(values, isAllowed, Finding.UNKNOWN, why, Optional.empty()))
                .orElseGet(() -> proved(values, isAllowed, report));
    }

    /**
     * The member with these values among n processes: proved if the proof for all parameters covers it, else explored.
     *
     * @throws ProtocolException if the constructor refuses the values
     */
    public Point among(int n, Map<String, Integer> values) {
        Protocol<P> member = family.withParameters(values);
        boolean isAllowed = member.brokenConstraint(n).isEmpty();
        if (isAllowed) {
            general = general == null ? verifier.verify(member, claims) : general;
            if (obstacle(general).isEmpty()) {
                return proved(values, true, general);
            }
        }
        ExplorationOptions options = ExplorationOptions.of(n)
                .withClaims(claims.toArray(String[]::new))
                .watchedBy(() -> isCancelled, progress -> {});
        try {
            Protocol<P> free = unconstrained(member);
            Exploration found = Explorer.explore(
                    free,
                    options.withValues(
                            ValuesNeeded.of(free, n, options.claims()).usual()));
            if (found instanceof Exploration.Refuted refuted) {
                Counterexample first = refuted.counterexamples().get(0);
                return refuted(values, isAllowed, first.claim(), first.trace());
            }
            Finding finding = found instanceof Exploration.Holds ? Finding.EXPLORED : Finding.UNKNOWN;
            return new Point(values, isAllowed, finding, reach(found), Optional.empty());
        } catch (ProtocolException | IllegalArgumentException e) {
            return new Point(values, isAllowed, Finding.UNKNOWN, e.getMessage(), Optional.empty());
        }
    }

    /** The sizes, up to {@link #LARGEST_GROUP}, of the groups that the constraints allow. */
    public static List<Integer> groups(Protocol<?> member) {
        return IntStream.rangeClosed(1, LARGEST_GROUP)
                .filter(n -> member.brokenConstraint(n).isEmpty())
                .boxed()
                .toList();
    }

    /** Makes running and later questions end soon; callable from any thread. */
    public void cancel() {
        isCancelled = true;
        verifier.cancel();
    }

    private static String reach(Exploration found) {
        if (found instanceof Exploration.Unreached open) {
            return "no run reaches \"" + open.unreached().get(0) + "\"";
        }
        if (found instanceof Exploration.NotRefuted open) {
            return open.limits().stream().map(limit -> limit.split("; ")[0]).collect(Collectors.joining("; "));
        }
        return found instanceof Exploration.Exhausted end ? end.why() : found.strength();
    }

    private Point proved(Map<String, Integer> values, boolean isAllowed, Report report) {
        String implicit = new VerdictScope(asked(report).stream()
                        .flatMap(claim -> claim.scope().implicit().premises().stream())
                        .distinct()
                        .toList())
                .conditions();
        String detail = asked(report).get(0).verdict().strength() + (implicit.isEmpty() ? "" : ", if " + implicit);
        return new Point(values, isAllowed, Finding.PROVED, detail, Optional.empty());
    }

    private static Point refuted(Map<String, Integer> values, boolean isAllowed, String claim, Trace run) {
        String detail = "\"" + claim + "\" is false, n=" + run.schedule().n() + " rounds="
                + run.schedule().rounds().size();
        return new Point(values, isAllowed, Finding.REFUTED, detail, Optional.of(run));
    }

    private List<ClaimReport> asked(Report report) {
        return report.claims().stream()
                .filter(claim -> claims.contains(claim.name()) || claim.name().equals(Obligations.DEFINEDNESS))
                .toList();
    }

    /** Why the report is no proof, if it is none. */
    private Optional<String> obstacle(Report report) {
        return Stream.concat(
                        report.refusals().stream()
                                .map(refusal ->
                                        refusal.text().lines().findFirst().orElseThrow()),
                        report.claims().stream()
                                .filter(claim -> !claim.verdict().isGood())
                                .sorted(Comparator.comparing(claim -> claim.verdict() instanceof Verdict.Given
                                        || ClaimAccounting.isUnexamined(report, claim)))
                                .map(this::obstacle))
                .findFirst();
    }

    private String obstacle(ClaimReport claim) {
        return claim.verdict() instanceof Verdict.Refuted refuted && !claims.contains(claim.name())
                ? "the proof rests on \"" + claim.name() + "\", which a run among "
                        + refuted.trace().schedule().n() + " breaks; no run was found against the claims that count"
                : "\"" + claim.name() + "\" is " + claim.verdict().strength();
    }

    private Protocol<P> unconstrained(Protocol<P> member) {
        List<String> constraints =
                member.spec().constraints().stream().map(Spec.Constraint::name).toList();
        return member.withClaims(spec -> spec.include(member.spec(), name -> !constraints.contains(name)));
    }
}
