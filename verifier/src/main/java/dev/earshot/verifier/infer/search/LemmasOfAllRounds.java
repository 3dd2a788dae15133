package dev.earshot.verifier.infer.search;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lemmas that each single round keeps in small groups. A goal that follows from these needs no earlier rounds.
 *
 * <p>In a long phase, the prover takes long to fail on a composed goal. Once that goal is cut, the goal of the round before
 * fails in the same way, and so on. So after the first failure, the lemmas of the phase's start are tried at all rounds.
 */
final class LemmasOfAllRounds {
    /** With fewer earlier rounds, a longer attempt at the composed goal often succeeds, and needs fewer lemmas. */
    private static final int MANY_ROUNDS = 4;

    private final InductionGoals goals;
    private final InductionChecker induction;
    private final ReachableStateSamples examples;
    private final Set<CandidateLemma> kept = new LinkedHashSet<>();

    LemmasOfAllRounds(InductionGoals goals, InductionChecker induction, ReachableStateSamples examples) {
        this.goals = goals;
        this.induction = induction;
        this.examples = examples;
    }

    /** Adds the lemmas of a goal of a long phase, if each round keeps them and they support the goal's last round alone. */
    boolean addThoseOf(ProofGraphNode goal) {
        Set<CandidateLemma> all = new LinkedHashSet<>(kept);
        Stream.concat(goal.support.stream(), goal.keeps.stream()).forEach(each -> all.add(each.lemma()));
        List<CandidateLemma.AtPoint> further = all.stream()
                .filter(lemma -> !kept.contains(lemma))
                .flatMap(lemma -> IntStream.range(0, goals.rounds()).mapToObj(lemma::at))
                .toList();
        return goal.form.earlierRounds() >= MANY_ROUNDS
                && further.stream().allMatch(this::isPlausible)
                && followsAlone(goal, all)
                && further.stream().flatMap(it -> goals.single(it).stream()).allMatch(it -> followsAlone(it, all))
                && kept.addAll(all);
    }

    /** Whether the last round of the goal follows from the lemmas so far. */
    boolean support(ProofGraphNode goal) {
        return !kept.isEmpty() && followsAlone(goal, kept);
    }

    private boolean followsAlone(ProofGraphNode goal, Collection<CandidateLemma> lemmas) {
        List<CandidateLemma.AtPoint> assumed = goal.single.isInitial()
                ? List.of()
                : lemmas.stream()
                        .map(lemma -> lemma.at(goal.single.round()))
                        .filter(this::isPlausible)
                        .toList();
        return induction
                .check(new ProofGraphNode(goal.single, goal.obligation, goal.keeps), assumed)
                .holds();
    }

    private boolean isPlausible(CandidateLemma.AtPoint each) {
        return each.lemma().isPlausible(each.point(), examples);
    }
}
