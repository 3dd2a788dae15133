package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.refute.OutageRuns;
import dev.earshot.verifier.refute.SampledRuns;
import dev.earshot.verifier.verdict.account.ClaimStatus;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * What executed runs show of an algorithm that the reader refuses. It is sampled, and if that finds nothing, the first
 * phases of small groups are explored.
 *
 * @param runs by claim, an executed run that violates it
 * @param note what was checked
 */
@NullMarked
public record RefusedCodeSearch(Map<String, Trace> runs, String note) {
    private static final String UNPROVED = "nothing is proved of code that cannot be read; ";
    private static final int PHASES = 4;
    /** Groups up to this size are explored. */
    private static final int LARGEST = 3;
    /** If the constraints allow none of those, the smallest group up to this size is. */
    private static final int LARGEST_LEAST = 5;
    /** The states of each group, as a multiple of {@link Options#states}. */
    private static final long STATES = 20;

    /** Searches for violations of these claims, or of all if none is named. */
    public static RefusedCodeSearch of(
            Protocol<?> protocol,
            Set<String> named,
            Options options,
            BooleanSupplier cancelled,
            AttemptTrace attempts) {
        ClaimStatusTable account = ClaimStatusTable.of(protocol.spec());
        account.select(named);
        Set<String> claims = new HashSet<>(Set.of(Obligations.DEFINEDNESS));
        account.entries(ClaimStatus.NOT_CHECKED).stream()
                .filter(claim -> claim.kind() != ClaimStatusTable.Kind.REACHABLE)
                .filter(claim -> !claim.kind().needsVerifier())
                .forEach(claim -> claims.add(claim.name()));
        try {
            SampledRuns.Stage stage =
                    RunSearchLimits.affordsSampling(options) ? SampledRuns.Stage.ONLY : SampledRuns.Stage.GLANCE;
            SampledRuns.Result sampled = SampledRuns.search(protocol, claims, stage, cancelled);
            attempts.add(
                    Attempt.Kind.SEARCH,
                    "refused/sampling",
                    String.join(
                            "; ",
                            new TreeSet<>(
                                    sampled.runs().isEmpty()
                                            ? claims
                                            : sampled.runs().keySet())),
                    sampled.runs().isEmpty() ? Attempt.Result.NONE : Attempt.Result.FOUND,
                    0);
            RunSearchFindings explored = new RunSearchFindings((claim, run) -> {});
            List<String> searched = new ArrayList<>(List.of(sampled.searched()));
            if (sampled.runs().isEmpty()) {
                searched.addAll(explore(protocol, claims, STATES * options.states(), explored, cancelled, attempts));
            }
            if (sampled.runs().isEmpty() && !explored.isRefuted() && RunSearchLimits.affordsSampling(options)) {
                new OutageEngine(protocol, OutageRuns.Extent.THOROUGH, cancelled)
                        .traced(
                                attempts,
                                "refused/outages",
                                new RunSearchQuery(
                                        RunSearchQuery.Goal.BREAK,
                                        claims,
                                        RunSearchQuery.Bounds.NONE,
                                        RunSearchQuery.Budget.of(0)),
                                (claim, run) -> explored.add(RunSearchFindings.Quality.MINIMAL, claim, run));
            }
            Map<String, Trace> runs = sampled.runs().isEmpty() ? explored.broken() : sampled.runs();
            return new RefusedCodeSearch(
                    runs,
                    UNPROVED + scope(!named.isEmpty(), !runs.isEmpty()) + String.join("; ", searched)
                            + "; explore checks every run of a small group");
        } catch (ProtocolException | IllegalArgumentException e) {
            return new RefusedCodeSearch(Map.of(), UNPROVED + "it could not be sampled either: " + e.getMessage());
        }
    }

    /** Says of which claims the searches speak, unless that is all of them. */
    private static String scope(boolean isSelection, boolean isAnyRefuted) {
        if (isSelection) {
            return isAnyRefuted
                    ? "only the selected claims were checked; for the rest of those, "
                    : "only the selected claims were checked; ";
        }
        return isAnyRefuted ? "for the other claims, " : "";
    }

    /** Adds the runs against safety claims to the findings, and gives clauses that say how far the exploration came. */
    private static <P extends RoundProcess<?, ?>> List<String> explore(
            Protocol<P> protocol,
            Set<String> claims,
            long states,
            RunSearchFindings findings,
            BooleanSupplier cancelled,
            AttemptTrace attempts) {
        Set<String> safety = new LinkedHashSet<>();
        protocol.spec().claims().stream()
                .map(Claim::name)
                .filter(claims::contains)
                .forEach(safety::add);
        Instances<P> instances = Instances.of(protocol);
        int least = IntStream.rangeClosed(1, LARGEST_LEAST)
                .filter(n -> !instances.among(n).isEmpty())
                .findFirst()
                .orElse(0);
        if (safety.isEmpty() || least == 0 || !protocol.inputs().isKnown()) {
            return List.of();
        }
        RunSearchQuery.Bounds bounds = new RunSearchQuery.Bounds(
                least, Math.max(least, LARGEST), 0, protocol.roundOrder().round(PHASES, 0));
        List<String> clauses = new ArrayList<>(List.of("n=" + (least < bounds.most() ? least + ".." : "")
                + bounds.most() + " was explored for up to " + bounds.longest() + " rounds"));
        clauses.addAll(new ExplicitStateSearch<>(instances, Optional.empty(), findings, cancelled)
                .traced(
                        attempts,
                        "refused/explicit",
                        new RunSearchQuery(RunSearchQuery.Goal.BREAK, safety, bounds, RunSearchQuery.Budget.of(states)),
                        (claim, run) -> findings.add(RunSearchFindings.Quality.MINIMAL, claim, run))
                .limits());
        return clauses;
    }
}
