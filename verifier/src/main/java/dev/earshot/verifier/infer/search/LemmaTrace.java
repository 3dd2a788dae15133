package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Traces what becomes of each lemma that a search works on, with the effort of the goals that establish it. */
final class LemmaTrace {
    private final AttemptTrace attempts;
    private final LemmaPool pool;
    private final InferenceBudget budget;

    /** The effort so far, by lemma that has no result yet. */
    private final Map<CandidateLemma.AtPoint, Long> open = new LinkedHashMap<>();

    LemmaTrace(AttemptTrace attempts, LemmaPool pool, InferenceBudget budget) {
        this.attempts = attempts;
        this.pool = pool;
        this.budget = budget;
    }

    /** Takes a step on a goal, and counts its effort for the lemma that the goal establishes. */
    boolean step(ProofGraphNode goal, BooleanSupplier step) {
        long before = budget.spent();
        try {
            return step.getAsBoolean();
        } finally {
            goal.keeps.ifPresent(lemma -> open.merge(lemma, budget.spent() - before, Long::sum));
        }
    }

    void ended(CandidateLemma.AtPoint lemma, Attempt.Result result) {
        long effort = open.getOrDefault(lemma, 0L);
        open.remove(lemma);
        if (attempts.isOn()) {
            String name = lemma.lemma().property.map(GuidedClaim::name).orElseGet(() -> pool.name(lemma));
            lemma.lemma()
                    .families
                    .forEach(family ->
                            attempts.add(Attempt.Kind.CONJECTURE, Attempt.word(family), name, result, effort));
        }
    }

    /** Ends the lemmas that were neither proved nor given up. Later samples may have contradicted them. */
    void endAll() {
        for (CandidateLemma.AtPoint each : List.copyOf(open.keySet())) {
            ended(each, each.lemma().isRejected(each.point()) ? Attempt.Result.REFUTED : Attempt.Result.DROPPED);
        }
    }
}
