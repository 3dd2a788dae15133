package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.pipeline.crosscheck.WholeRunSampler.Tried;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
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

    private final VerificationServices services;

    WholeRunCrossCheck(ReadProtocol<?> subject) {
        this.services = subject.services();
    }

    @Override
    public void startOnProofs(ProofProblem<?> problem, ProvedClaims claims) {
        if (claims.obstacleToRuns(services.scheduler()).isEmpty()) {
            tasks(problem, claims);
        }
    }

    private <P extends RoundProcess<?, ?>> List<Future<Tried>> tasks(ProofProblem<P> problem, ProvedClaims claims) {
        return started.computeIfAbsent(claims, any -> {
            AllowedGroups<P> groups = AllowedGroups.of(problem, services);
            List<Integer> sizes =
                    WholeRunSampler.sizes(groups, services.options().validationCases());
            List<Future<Tried>> tasks = new ArrayList<>();
            for (int size : sizes) {
                boolean isLong = size == WholeRunSampler.ofLongRun(sizes);
                tasks.add(services.scheduler()
                        .later("whole runs beside the proofs", () -> tried(problem, claims, groups, size, isLong)));
            }
            return tasks;
        });
    }

    private <P extends RoundProcess<?, ?>> Tried tried(
            ProofProblem<P> problem, ProvedClaims claims, AllowedGroups<P> groups, int size, boolean isLong) {
        long seed = services.options().validationSeed();
        int cases = services.options().validationCases();
        return services.results()
                .of(
                        Tried.class,
                        () -> List.of(problem.code().ofAll(), problem.read(), claims, size, isLong, seed, cases))
                .orElse(() -> new WholeRunSampler<P>(
                                claims,
                                problem.read(),
                                problem.code().ofRuns().constants(),
                                services.options(),
                                services.scheduler()::isCancelled)
                        .of(groups, size, isLong));
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        return proofs.claims()
                .obstacleToRuns(services.scheduler())
                .map(CheckResult::skipped)
                .orElseGet(() -> result(tasks(proofs.problem(), proofs.claims()).stream()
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
