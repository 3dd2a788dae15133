package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.session.ProofMemory;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Proves goals from lemmas for every n. The proofs are remembered, so that the verification need not find them again. */
final class GoalProver {
    /** How hard the prover tries. */
    enum Attempt {
        /** With the shortest search for instances by models alone. */
        HASTY,
        /** With a short search for instances by models, and the first strategies. */
        GLANCE,
        /** With its further short searches for instances by models too. */
        PERSISTENT,
        /** With all its short ones. */
        BRIEF,
        /** With its long ones too. */
        LONG
    }

    /** A proof of less effort is repeated without each of its doubtful lemmas. */
    private static final long CHEAP = 500_000;

    private static final int INDICES_PER_REPEAT = 4;
    private static final int MOST_REPEATS = 2;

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
        budget.spend(InferenceBudget.PROOF);
        List<CandidateLemma.AtPoint> used = all.stream()
                .filter(it -> free.contains(it) || core.contains(goals.label(it)))
                .toList();
        if (proves(goal, used, attempt)) {
            return Optional.of(used);
        }
        // a hypothesis that defines a function is inlined, and so is in no core
        List<CandidateLemma.AtPoint> needed = all;
        for (CandidateLemma.AtPoint each : proof.effort() < CHEAP ? all : List.<CandidateLemma.AtPoint>of()) {
            List<CandidateLemma.AtPoint> fewer = new ArrayList<>(needed);
            if (!used.contains(each) && fewer.remove(each) && proves(goal, fewer, Attempt.GLANCE)) {
                needed = fewer;
            }
        }
        return Optional.of(needed);
    }

    /** The lemmas of its support that the proof of a goal has used, as far as the solver tells. */
    List<CandidateLemma.AtPoint> used(ProofGraphNode goal) {
        budget.spend(InferenceBudget.QUESTION);
        return memory.recalled(goals.sequent(goal, goal.support))
                .map(proof -> prover.core(proof.certificate()))
                .map(core -> goal.support.stream()
                        .filter(it -> core.contains(goals.label(it)))
                        .toList())
                .orElse(goal.support);
    }

    /** Instances by models prove most goals, and tell at no cost which lemmas they have used. */
    private static List<ProofStrategy> first(Sequent sequent) {
        return Stream.concat(
                        byModels(sequent).limit(1).filter(it -> it.stage() != ProofStrategy.Stage.FIRST),
                        ProofStrategy.TABLE.stream().filter(it -> it.stage() == ProofStrategy.Stage.FIRST))
                .toList();
    }

    /**
     * A search by models goes on where the last one has ended. A loop up to a constant is written out, and its proof repeats for
     * each index, so it gets further searches.
     */
    private static List<ProofStrategy> persistent(Sequent sequent) {
        Set<Term> indices = new HashSet<>();
        sequent.hypotheses()
                .forEach(each -> Rewriting.visit(each.formula(), part -> {
                    if (part instanceof Apply entry
                            && entry.symbol() instanceof Function field
                            && field.role() == Role.STATE) {
                        entry.arguments().stream()
                                .filter(Literal.class::isInstance)
                                .forEach(indices::add);
                    }
                }));
        List<ProofStrategy> all = new ArrayList<>(Stream.concat(first(sequent).stream(), byModels(sequent))
                .distinct()
                .toList());
        for (int i = Math.min(MOST_REPEATS, indices.size() / INDICES_PER_REPEAT); i > 0; i--) {
            byModels(sequent).reduce((one, later) -> later).ifPresent(all::add);
        }
        return all;
    }

    private static Stream<ProofStrategy> byModels(Sequent sequent) {
        return ProofStrategy.TABLE.stream()
                .filter(it -> it.stage().isShort())
                .filter(it -> it.encoding().has(EncodingFeature.BY_MODELS) && it.appliesTo(sequent));
    }

    private Outcome outcome(ProofGraphNode goal, List<CandidateLemma.AtPoint> lemmas, Attempt attempt) {
        Sequent sequent = goals.sequent(goal, lemmas);
        List<Object> key = List.of(sequent.hypotheses(), sequent.goal(), attempt);
        Optional<Outcome> known = Optional.ofNullable(outcomes.get(key)).or(() -> memory.recalled(sequent));
        if (known.isPresent()) {
            return known.get();
        }
        Outcome outcome = switch (attempt) {
            case HASTY ->
                memory.briefly(
                        prover,
                        sequent,
                        byModels(sequent).min(Comparator.comparingInt(ProofStrategy::tenths)).stream()
                                .toList());
            case GLANCE -> memory.briefly(prover, sequent, first(sequent));
            case PERSISTENT -> memory.briefly(prover, sequent, persistent(sequent));
            case BRIEF -> memory.briefly(prover, sequent, ProofStrategy.TABLE);
            case LONG -> memory.atLength(prover, sequent, least);
        };
        outcomes.put(key, outcome);
        if (outcome instanceof Outcome.Proved) {
            budget.extendGoal();
        }
        budget.spend((attempt == Attempt.BRIEF ? 2 : 1) * (InferenceBudget.PROOF + outcome.effort()), outcome.effort());
        return outcome;
    }
}
