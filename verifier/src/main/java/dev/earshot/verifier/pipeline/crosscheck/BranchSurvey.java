package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Outcome;
import dev.earshot.verifier.bytecode.guards.BranchProbes;
import dev.earshot.verifier.bytecode.guards.MiniatureProtocol;
import dev.earshot.verifier.validation.Validator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Gets each branch of the author's code compared with what was read of it, in some copy of the code. Probes in the
 * running copies tell which branches were taken; the reader only lists them.
 *
 * <ol>
 *   <li>An unchanged copy runs random cases until it has taken every branch several times. For most algorithms the survey
 *       ends here.
 *   <li>If the code has large numbers, copies with small ones are validated in full.
 *   <li>If the code logs, the unchanged copy is validated in full, since all copies run with every log level on.
 *   <li>Each branch that was rare or not taken is forced in a copy of its own. Outer branches come first, and an inner
 *       one is forced in the copy that came to its test most often.
 *   <li>If a branch is still not taken, the unchanged copy is validated in full, with the solver's cases and long runs.
 * </ol>
 */
@NullMarked
final class BranchSurvey {
    /** Cases are counted in batches, so that one loop with many iterations does not make a branch common. */
    private static final int BATCH = 8;

    /** In so many batches a branch must be taken to be common, with the usual number of cases. */
    private static final int COMMON = 3;

    private static final int MOST_BATCHES = 60;
    private static final int FEWEST_BATCHES = 6;
    private static final int MOST_FORCED = 24;

    /**
     * What a survey has left open. Outcomes are given by their positions in the trace, since lines are no part of a key.
     *
     * @param leftOut a note for each copy with small numbers or all log levels that could not be compared
     * @param unreached the outcomes that no copy took, except those that lie behind another of them
     * @param isBlind whether some code that was proved is in no copy, so that nothing is known of its branches
     */
    record Findings(List<String> leftOut, List<Integer> unreached, boolean isBlind) {}

    /** A copy that was compared, and in how many batches it took each outcome. */
    private record Tried(MiniatureProtocol copy, BranchProbes probes, Map<Outcome, Integer> batches) {}

    private final ReadProtocol<?> original;
    private final ReadingTrace trace;

    /** Those of the trace that the copies have. */
    private final List<Outcome> outcomes;

    private final int common;
    private final List<Tried> tried = new ArrayList<>();
    private final Set<Outcome> reached = new HashSet<>();

    BranchSurvey(ReadProtocol<?> original) {
        this.original = original;
        this.trace = original.trace();
        this.outcomes = new ArrayList<>(trace.outcomes());
        this.common = original.options().validationCases() < Validator.CASES ? 1 : COMMON;
    }

    /**
     * Makes and compares the copies.
     *
     * @throws AssertionError if one differs from what is read of it
     */
    Findings run() {
        MiniatureProtocol unchanged = MiniatureProtocol.unchanged(original.protocol(), trace);
        if (!outcomes.isEmpty()) {
            sampleUnchanged(unchanged);
        }
        List<String> leftOut = new ArrayList<>();
        MiniatureProtocol.scaled(original.protocol(), trace).stream()
                .filter(copy -> !isValidated(copy, original.withFewerCases(), CopyValidation.SHORT_RUNS))
                .map(copy -> "code that only large numbers reach may not be validated, since " + copy
                        + " cannot be made or read")
                .forEach(leftOut::add);
        if (unchanged.enablesLogLevels() && !isValidated(unchanged, original, CopyValidation.SHORT_RUNS)) {
            leftOut.add("code that only some log levels run may not be validated, since " + unchanged
                    + " cannot be made or read");
        }
        forceRareOutcomes();
        if (!reached.containsAll(outcomes)) {
            isValidated(unchanged, original, CopyValidation.LONG_RUNS);
        }
        return new Findings(
                List.copyOf(leftOut),
                unreached(),
                outcomes.size() < trace.outcomes().size());
    }

    /** Runs random cases until all outcomes are common. A copy lacks those of a specification that is not its class's. */
    private void sampleUnchanged(MiniatureProtocol unchanged) {
        CopyValidation.of(unchanged, original, trace.hasLargeClaims(), copy -> {
                    outcomes.retainAll(new HashSet<>(copy.trace().outcomes()));
                    return new Tried(unchanged, copy.probes(), sample(copy.casesAsRead(), copy.probes(), 0, outcomes));
                })
                .ifPresentOrElse(this::keep, outcomes::clear);
    }

    /** Runs the least number of batches, and more while a wanted outcome is rare. Tells in how many each outcome was taken. */
    private Map<Outcome, Integer> sample(Validator<?> cases, BranchProbes probes, int least, List<Outcome> wanted) {
        Map<Outcome, Long> before = new HashMap<>();
        Map<Outcome, Integer> batches = new HashMap<>();
        for (int done = 1;
                done <= Math.max(least, MOST_BATCHES) && !original.scheduler().isCancelled();
                done++) {
            cases.runRandom(BATCH);
            for (Outcome outcome : outcomes) {
                long now = probes.reached(outcome);
                batches.merge(outcome, now > before.getOrDefault(outcome, 0L) ? 1 : 0, Integer::sum);
                before.put(outcome, now);
            }
            if (done >= least && wanted.stream().allMatch(it -> batches.getOrDefault(it, 0) >= common)) {
                break;
            }
        }
        return batches;
    }

    private boolean isValidated(MiniatureProtocol miniature, ReadProtocol<?> like, CopyValidation.Runs runs) {
        boolean hasClaims = trace.hasLargeClaims() || miniature.enablesLogLevels();
        return CopyValidation.of(miniature, like, hasClaims, copy -> {
                    copy.validate();
                    copy.run(runs);
                    return new Tried(miniature, copy.probes(), Map.of());
                })
                .map(this::keep)
                .isPresent();
    }

    private Tried keep(Tried copy) {
        tried.add(copy);
        trace.outcomes().stream().filter(it -> copy.probes().reached(it) > 0).forEach(reached::add);
        return copy;
    }

    private void forceRareOutcomes() {
        int batches = Math.max(FEWEST_BATCHES, original.options().validationCases() / BATCH / 8);
        int made = 0;
        for (Outcome outcome : outcomes) {
            // the last copies are kept for outcomes that nothing else has reached
            int most = reached.contains(outcome) ? MOST_FORCED / 2 : MOST_FORCED;
            Optional<MiniatureProtocol> forced =
                    isCommon(outcome) || made >= most ? Optional.empty() : forcing(outcome);
            if (forced.isPresent() && !original.scheduler().isCancelled()) {
                made++;
                CopyValidation.of(forced.get(), original, trace.hasLargeClaims(), copy -> {
                            Map<Outcome, Integer> taken =
                                    sample(copy.casesOfBothForms(), copy.probes(), batches, List.of(outcome));
                            copy.run(CopyValidation.SHORT_RUNS);
                            return new Tried(forced.get(), copy.probes(), taken);
                        })
                        .ifPresent(this::keep);
            }
        }
    }

    private boolean isCommon(Outcome outcome) {
        return tried.stream().anyMatch(copy -> copy.batches().getOrDefault(outcome, 0) >= common);
    }

    /** Takes the copy in which the jump most often went one other way, and redirects that way. */
    private Optional<MiniatureProtocol> forcing(Outcome wanted) {
        record Usual(Tried in, int way, long count) {}
        List<Usual> candidates = new ArrayList<>();
        for (Tried copy : tried) {
            Map<Integer, Long> ways = new TreeMap<>(copy.probes().ways(wanted.at()));
            long own = ways.getOrDefault(wanted.way(), 0L);
            ways.forEach((way, count) -> {
                if (count > own && wanted.way() != Outcome.ENTRY) {
                    candidates.add(new Usual(copy, way, count));
                }
            });
        }
        return candidates.stream()
                .max(Comparator.comparingLong(Usual::count))
                .flatMap(usual -> usual.in().copy().forcing(wanted, usual.way()));
    }

    private List<Integer> unreached() {
        List<Outcome> all = trace.outcomes();
        List<Integer> open = IntStream.range(0, all.size())
                .filter(i -> outcomes.contains(all.get(i)) && !reached.contains(all.get(i)))
                .boxed()
                .toList();
        List<Integer> outermost =
                open.stream().filter(i -> isTested(all.get(i))).toList();
        return outermost.isEmpty() ? open : outermost;
    }

    private boolean isTested(Outcome outcome) {
        return tried.stream()
                .flatMap(copy -> copy.probes().ways(outcome.at()).values().stream())
                .anyMatch(count -> count > 0);
    }
}
