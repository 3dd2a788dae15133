package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Violation;
import java.util.List;
import java.util.Optional;

/**
 * Successive rounds of a run that satisfy conditions on their heard-of sets, and that every picture of the run marks.
 *
 * @param first the index of the step of the first round, which is 1 for the first round of a run
 * @param last that of the last round
 * @param termination whose good rounds they are; empty for a loop
 */
public record MarkedRounds(Kind kind, int first, int last, String termination) {
    /** Why rounds are marked. */
    public enum Kind {
        /** They are good rounds of a termination, and its claim is false after the last of them. */
        GOOD,
        /** They are the loop of a lasso. */
        LOOP
    }

    /** The loop from this index of the schedule to its end. */
    static MarkedRounds loop(Schedule schedule, int start) {
        return new MarkedRounds(Kind.LOOP, start + 1, schedule.rounds().size(), "");
    }

    /**
     * The good rounds that led to the violation; empty if it is that of another claim. Good rounds have no gap, so the
     * claim of the k-th is false after k of them. A counterexample to induction may begin among them.
     *
     * @param step the index of the step in which the claim is false
     */
    static <P> Optional<MarkedRounds> goodRounds(Spec<P> spec, Violation violation, int step) {
        for (GoodPhases<P> phases : spec.terminations()) {
            List<GoodPhases.Link<P>> links = phases.links();
            for (int i = 0; step > 0 && i < links.size(); i++) {
                if (isOf(violation, phases, links.get(i))) {
                    return Optional.of(new MarkedRounds(Kind.GOOD, Math.max(1, step - i), step, phases.name()));
                }
            }
        }
        return Optional.empty();
    }

    /** The violation in a counterexample to induction has the name of the good round's claim alone. */
    private static <P> boolean isOf(Violation violation, GoodPhases<P> phases, GoodPhases.Link<P> link) {
        return violation.claim().equals(phases.nameOf(link))
                || (violation.claim().equals(link.reached()) && link.where().equals(violation.where()));
    }

    boolean contains(int step) {
        return first <= step && step <= last;
    }

    /** What stands beside each of the rounds. */
    String label() {
        return kind == Kind.GOOD ? "good round" : "in the loop";
    }

    /** As in {@code rounds 5 to 8 are good rounds of "all decide"}. */
    public String sentence(RunView run) {
        return sentence(run, "the goal");
    }

    /** The same, with these words for the goal that a loop misses. */
    public String sentence(RunView run, String goal) {
        int from = run.steps().get(first).round();
        String rounds = first == last ? "round " + from : "rounds " + from + " to " + (from + last - first);
        return switch (kind) {
            case GOOD ->
                rounds + (first == last ? " is a good round" : " are good rounds") + " of \"" + termination + '"';
            case LOOP -> rounds + " can repeat forever without reaching " + goal;
        };
    }
}
