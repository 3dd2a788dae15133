package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.Report.Explored;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.SearchResult;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The tasks that try proved claims on the real code: exploration of the smallest groups, and whole runs in several sizes.
 *
 * @param <P> the processes
 */
@NullMarked
final class CrossChecks<P extends RoundProcess<?, ?>> {
    private final Meeting<P> exploration;
    private final List<Future<RealRuns.Tried>> runs = new ArrayList<>();

    /** Queues the tasks. */
    CrossChecks(Context<P> context, Proved proved) {
        Groups<P> groups =
                new Groups<>(context.instances, context.session.groups().allowed(), n -> parameters(context, n));
        long seed = context.options.validationSeed();
        int cases = context.options.validationCases();
        List<Integer> sizes = RealRuns.sizes(groups, cases);
        for (int size : sizes) {
            boolean isLong = size == RealRuns.ofLongRun(sizes);
            runs.add(context.scheduler.later(
                    "whole runs beside the proofs",
                    () -> context.results
                            .of(
                                    RealRuns.Tried.class,
                                    () -> List.of(
                                            context.code.ofAll(), context.read, proved, size, isLong, seed, cases))
                            .orElse(() -> new RealRuns<P>(
                                            proved,
                                            context.read,
                                            context.code.ofRuns().constants(),
                                            context.options,
                                            context.scheduler::isCancelled)
                                    .of(groups, size, isLong))));
        }
        this.exploration = new Meeting<>(
                groups,
                proved,
                context.options.states(),
                context.results,
                () -> List.of(context.code.ofAll(), context.read),
                context.scheduler);
    }

    /** Parameters that satisfy the constraints in a group of n, however large they must be. */
    private static Optional<Map<String, Integer>> parameters(Context<?> context, int n) {
        SearchResult search = context.scheduler
                .prover(context.options.proving())
                .satisfiable("constraints", new Premises(context.system).constraints(), n);
        if (!(search instanceof SearchResult.Found found)) {
            return Optional.empty();
        }
        Map<String, Integer> values = new LinkedHashMap<>();
        context.system
                .parameters()
                .forEach(it -> values.put(
                        Vocabulary.fieldOf(it),
                        found.structure()
                                .valueOf(it, List.of())
                                .map(value -> (int) ((Value.Int) value).value())
                                .orElse(0)));
        return Optional.of(values);
    }

    /** What was explored, and notes on all that was done and left out. */
    record Done(List<Explored> explored, ReportNotes notes) {}

    /**
     * Waits for the tasks.
     *
     * @throws AssertionError if a run breaks a claim, or differs from the relation
     * @throws dev.earshot.specs.ProtocolException if an engine refuses a run
     */
    Done await() {
        List<Explored> explored = exploration.await();
        List<RealRuns.Tried> tried = runs.stream().map(Workers::result).toList();
        return new Done(explored, Meeting.notes(explored).and(notes(tried)));
    }

    /** That no claim was tried at all concerns the author; the rest is a note on self-checks. */
    private static ReportNotes notes(List<RealRuns.Tried> tried) {
        String groups =
                tried.stream().flatMap(it -> it.groups().stream()).distinct().collect(Collectors.joining(", "));
        if (groups.isEmpty()) {
            return ReportNotes.of(
                    List.of("the proofs were not tried on whole runs: no group was found that the constraints allow"));
        }
        int sampled = sum(tried, RealRuns.Tried::sampled);
        int cutShort = sum(tried, RealRuns.Tried::cutShort);
        List<String> gaps = tried.stream()
                .flatMap(it -> it.gaps().stream())
                .map(gap -> "the proved claims were not tried on whole runs with " + gap)
                .distinct()
                .toList();
        String done = "ran " + groups + ": the proved claims held on " + sampled + " whole runs, and "
                + sum(tried, RealRuns.Tried::rounds) + " rounds agree with the relation"
                + (cutShort == 0 ? "" : "; the later rounds of " + cutShort + " runs would cost too much to compare");
        int shown = sampled == 0 ? Math.min(1, gaps.size()) : 0;
        return ReportNotes.of(gaps.subList(0, shown))
                .andSelfChecks(gaps.subList(shown, gaps.size()))
                .andSelfChecks(List.of(done));
    }

    private static int sum(List<RealRuns.Tried> tried, ToIntFunction<RealRuns.Tried> count) {
        return tried.stream().mapToInt(count).sum();
    }
}
