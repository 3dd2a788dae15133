package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.pipeline.crosscheck.WholeRunSampler.Tried;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Tries the proved claims on random runs of the real code, with a {@link WholeRunSampler} for each size of group. */
final class WholeRunCrossCheck implements CrossCheck {
    private final Map<ProvedClaims, List<Future<Tried>>> started = new HashMap<>();

    @Override
    public void startOnProofs(ObligationContext<?> context, ProvedClaims claims) {
        if (claims.obstacleToRuns(context.scheduler).isEmpty()) {
            tasks(context, claims);
        }
    }

    private <P extends RoundProcess<?, ?>> List<Future<Tried>> tasks(
            ObligationContext<P> context, ProvedClaims claims) {
        return started.computeIfAbsent(claims, any -> {
            AllowedGroups<P> groups = AllowedGroups.of(context);
            List<Integer> sizes = WholeRunSampler.sizes(groups, context.options.validationCases());
            List<Future<Tried>> tasks = new ArrayList<>();
            for (int size : sizes) {
                boolean isLong = size == WholeRunSampler.ofLongRun(sizes);
                tasks.add(context.scheduler.later(
                        "whole runs beside the proofs", () -> tried(context, claims, groups, size, isLong)));
            }
            return tasks;
        });
    }

    private static <P extends RoundProcess<?, ?>> Tried tried(
            ObligationContext<P> context, ProvedClaims claims, AllowedGroups<P> groups, int size, boolean isLong) {
        long seed = context.options.validationSeed();
        int cases = context.options.validationCases();
        return context.results
                .of(Tried.class, () -> List.of(context.code.ofAll(), context.read, claims, size, isLong, seed, cases))
                .orElse(() -> new WholeRunSampler<P>(
                                claims,
                                context.read,
                                context.code.ofRuns().constants(),
                                context.options,
                                context.scheduler::isCancelled)
                        .of(groups, size, isLong));
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        return proofs.claims()
                .obstacleToRuns(proofs.context().scheduler)
                .map(CheckResult::skipped)
                .orElseGet(() -> result(tasks(proofs.context(), proofs.claims()).stream()
                        .map(Workers::result)
                        .toList()));
    }

    /** That no claim was tried at all concerns the author; the rest is a note on self-checks. */
    private static CheckResult result(List<Tried> tried) {
        String groups =
                tried.stream().flatMap(it -> it.groups().stream()).distinct().collect(Collectors.joining(", "));
        if (groups.isEmpty()) {
            String reason = "the proofs were not tried on whole runs: no group was found that the constraints allow";
            return new CheckResult.Partial(reason, ReportNotes.of(List.of(reason)));
        }
        int sampled = sum(tried, Tried::sampled);
        int cutShort = sum(tried, Tried::cutShort);
        List<String> untried = tried.stream()
                .flatMap(it -> it.gaps().stream())
                .map(gap -> "the proved claims were not tried on whole runs with " + gap)
                .distinct()
                .toList();
        String tooCostly = "the later rounds of " + cutShort + " runs would cost too much to compare";
        String done = "ran " + groups + ": the proved claims held on " + sampled + " whole runs, and "
                + sum(tried, Tried::rounds) + " rounds agree with the relation"
                + (cutShort == 0 ? "" : "; " + tooCostly);
        int shown = sampled == 0 ? Math.min(1, untried.size()) : 0;
        ReportNotes notes = ReportNotes.of(untried.subList(0, shown))
                .andSelfChecks(untried.subList(shown, untried.size()))
                .andSelfChecks(List.of(done));
        List<String> gaps = new ArrayList<>(untried);
        if (cutShort > 0) {
            gaps.add(tooCostly);
        }
        return CheckResult.of(gaps, notes);
    }

    private static int sum(List<Tried> tried, ToIntFunction<Tried> count) {
        return tried.stream().mapToInt(count).sum();
    }
}
