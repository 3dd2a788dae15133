package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.session.ProofMemory;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Proves goals from lemmas for every n. The proofs are remembered, so that the verification need not find them again. */
final class GoalProver {
    /** How hard the prover tries. */
    enum Attempt {
        /** With its first strategies. */
        GLANCE,
        /** With all its short ones. */
        BRIEF,
        /** With its long ones too. */
        LONG
    }

    private final InductionGoals goals;
    private final Prover prover;
    private final ProofMemory memory;
    private final int least;
    private final InferenceBudget budget;
    private final Map<List<Object>, Outcome> outcomes = new HashMap<>();

    /** @param least the smallest group that the constraints allow */
    GoalProver(InductionGoals goals, Prover prover, ProofMemory memory, int least, InferenceBudget budget) {
        this.goals = goals;
        this.prover = prover;
        this.memory = memory;
        this.least = least;
        this.budget = budget;
    }

    boolean proves(ProofGraphNode goal, List<CandidateLemma.AtPoint> lemmas, Attempt attempt) {
        return outcome(goal, lemmas, attempt) instanceof Outcome.Proved;
    }

    /**
     * Tries a proof with more lemmas than small groups need, and returns the lemmas of the proof.
     *
     * @param free are used without asking whether the proof needs them
     * @param further are used only if it does
     */
    Optional<List<CandidateLemma.AtPoint>> prove(
            ProofGraphNode goal,
            List<CandidateLemma.AtPoint> free,
            List<CandidateLemma.AtPoint> further,
            Attempt attempt) {
        List<CandidateLemma.AtPoint> all =
                Stream.concat(free.stream(), further.stream()).distinct().toList();
        if (!(outcome(goal, all, attempt) instanceof Outcome.Proved proof)) {
            return Optional.empty();
        }
        if (free.containsAll(all)) {
            return Optional.of(all);
        }
        Set<String> core = prover.core(proof.certificate());
        budget.spend(InferenceBudget.PROOF + proof.effort());
        List<CandidateLemma.AtPoint> used = all.stream()
                .filter(it -> free.contains(it) || core.contains(goals.label(it)))
                .toList();
        // a hypothesis that defines a function is inlined, and so is in no core
        List<CandidateLemma.AtPoint> needed = proves(goal, used, attempt) ? used : all;
        for (CandidateLemma.AtPoint each : needed) {
            List<CandidateLemma.AtPoint> fewer = new ArrayList<>(needed);
            if (!free.contains(each) && fewer.remove(each) && proves(goal, fewer, Attempt.GLANCE)) {
                needed = fewer;
            }
        }
        return Optional.of(needed);
    }

    private Outcome outcome(ProofGraphNode goal, List<CandidateLemma.AtPoint> lemmas, Attempt attempt) {
        Sequent sequent = goals.sequent(goal, lemmas);
        List<Object> key = List.of(sequent.hypotheses(), sequent.goal(), attempt);
        Optional<Outcome> known = Optional.ofNullable(outcomes.get(key)).or(() -> memory.recalled(sequent));
        if (known.isPresent()) {
            return known.get();
        }
        Outcome outcome = switch (attempt) {
            case GLANCE -> memory.glance(prover, sequent);
            case BRIEF -> memory.briefly(prover, sequent);
            case LONG -> memory.atLength(prover, sequent, least);
        };
        outcomes.put(key, outcome);
        budget.spend((attempt == Attempt.BRIEF ? 3 : 1) * (InferenceBudget.PROOF + outcome.effort()));
        return outcome;
    }
}
