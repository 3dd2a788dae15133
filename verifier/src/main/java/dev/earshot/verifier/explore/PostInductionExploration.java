package dev.earshot.verifier.explore;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Completes a successful induction with an exploration. Only runs decide terminations and reachability, and show that the
 * induction was not vacuous. Their states are among those that it has enumerated.
 */
@NullMarked
final class PostInductionExploration {
    private PostInductionExploration() {}

    /** The options of the exploration: the rounds that the induction covered, and the time that it left. */
    static ExplorationOptions options(ExplorationOptions asked, OptionalInt rounds, Duration used) {
        ExplorationOptions.Budget budget = asked.budget();
        Optional<Duration> left =
                budget.time().map(time -> time.compareTo(used) > 0 ? time.minus(used) : Duration.ZERO);
        return new ExplorationOptions(
                asked.n(),
                asked.values(),
                rounds,
                asked.reductions(),
                asked.coordination(),
                asked.claims(),
                asked.dropped(),
                new ExplorationOptions.Budget(budget.states(), budget.bytes(), left, budget.steps()),
                asked.threads(),
                false,
                asked.cancelled(),
                asked.progress());
    }

    static Induction completed(Induction.Summary kept, Exploration runs) {
        Induction.Summary summary = new Induction.Summary(
                kept.protocol(),
                kept.strength(),
                kept.domains(),
                kept.candidates(),
                kept.states(),
                kept.steps(),
                kept.time().plus(runs.summary().time()));
        if (runs instanceof Exploration.Holds) {
            return new Induction.Kept(summary);
        }
        if (runs instanceof Exploration.Refuted refuted) {
            return broken(summary, refuted.counterexamples().get(0));
        }
        String open = runs.summary().claims().stream()
                .filter(it -> it.outcome() != ClaimResult.Outcome.HOLDS && it.outcome() != ClaimResult.Outcome.REACHED)
                .map(it -> '"' + it.claim() + '"')
                .collect(Collectors.joining(", "));
        return new Induction.Exhausted(
                summary, "no round breaks the invariants, but runs leave " + open + " open: " + why(runs));
    }

    private static String why(Exploration runs) {
        if (runs instanceof Exploration.NotRefuted partial) {
            return String.join("; ", partial.limits());
        }
        return runs instanceof Exploration.Exhausted stopped ? stopped.why() : "not reached";
    }

    /** The last round of the run. */
    private static Induction broken(Induction.Summary summary, Counterexample found) {
        Trace trace = found.trace();
        List<HeardOfSets> rounds = trace.schedule().rounds();
        int last = Math.max(0, rounds.size() - 1);
        return new Induction.Broken(
                summary,
                found.claim(),
                trace.fields(),
                last,
                Optional.empty(),
                trace.states().isEmpty() ? List.of() : trace.states().get(last),
                rounds.stream().skip(last).findFirst(),
                trace.schedule().coins().stream()
                        .filter(toss -> toss.round() == last)
                        .toList(),
                last + 1 < trace.states().size() ? trace.states().get(last + 1) : List.of());
    }
}
