package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.LargeNumber;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Outcome;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.pipeline.crosscheck.BranchSurvey.Findings;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.prove.session.BranchReachabilityNotes;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Validates the reader on code that only large groups, late phases or long collections reach, by a {@link BranchSurvey}.
 * The author is told of the branches that remain unreached.
 */
@NullMarked
final class MiniatureCrossCheck implements CrossCheck {
    private static final int PLACES_SHOWN = 4;

    private final ReadProtocol<?> original;
    private final ReadingTrace trace;

    MiniatureCrossCheck(ReadProtocol<?> original) {
        this.original = original;
        this.trace = original.trace();
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        Optional<String> obstacle = proofs.claims().obstacle(original.scheduler());
        if (obstacle.isPresent()) {
            return CheckResult.skipped(obstacle.get());
        }
        if (original.options().validationCases() == 0) {
            return CheckResult.skipped("the options ask for no cases");
        }
        Findings findings = original.results().of(Findings.class, this::inputs).orElse(new BranchSurvey(original)::run);
        List<String> forAuthors = Stream.concat(
                        onUnreached(findings, proofs).stream(), onUncopied(findings, coverage.validation()).stream())
                .toList();
        return CheckResult.of(
                Stream.concat(forAuthors.stream(), findings.leftOut().stream()).toList(),
                ReportNotes.NONE.and(forAuthors).andSelfChecks(findings.leftOut()));
    }

    private List<?> inputs() {
        Options options = original.options();
        return List.of(
                original.code().ofAll(),
                trace.outcomes().stream()
                        .map(it -> List.of(it.at().index(), it.way()))
                        .toList(),
                options.validationCases(),
                options.validationSeed());
    }

    private Optional<String> onUnreached(Findings findings, ProofsToCheck proofs) {
        List<CodePlace> unreached = findings.unreached().stream()
                .map(trace.outcomes()::get)
                .map(Outcome::where)
                .toList();
        List<CodePlace> dead = unreached.isEmpty() ? List.of() : deadBranches(proofs);
        return listed(unreached.stream()
                        .filter(place -> Collections.frequency(unreached, place) > Collections.frequency(dead, place)))
                .map(places -> "no cross-check has reached a branch at " + places
                        + ", so the proofs rest on a translation of that code that was not validated");
    }

    /** A branch is shown to be dead from the invariants, so they must be proved. */
    private List<CodePlace> deadBranches(ProofsToCheck proofs) {
        ProofProblem<?> problem = proofs.problem();
        return proofs.decisions().areProved()
                ? new BranchReachabilityNotes(
                                problem.session(),
                                original.options().proving(),
                                original.results(),
                                original.scheduler())
                        .awaitDead()
                : List.of();
    }

    /** Without a copy there are no probes. What validation has missed may then lie behind any large number. */
    private Optional<String> onUncopied(Findings findings, Report.Validation validation) {
        return findings.isBlind() && validation.taken() < validation.ways()
                ? listed(trace.numbers().stream().map(LargeNumber::where))
                        .map(places -> "code behind a large number at " + places + " may not be validated, since "
                                + original.protocol().name()
                                + " cannot be copied from its class and its final fields")
                : Optional.empty();
    }

    private static Optional<String> listed(Stream<CodePlace> places) {
        List<CodePlace> all = places.distinct()
                .sorted(Comparator.comparing(CodePlace::file).thenComparingInt(CodePlace::line))
                .toList();
        String shown = all.stream().limit(PLACES_SHOWN).map(CodePlace::toString).collect(Collectors.joining(", "));
        String more = all.size() > PLACES_SHOWN ? " and " + (all.size() - PLACES_SHOWN) + " more" : "";
        return all.isEmpty() ? Optional.empty() : Optional.of(shown + more);
    }
}
