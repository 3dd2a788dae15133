package dev.earshot.verifier.infer.search;

import static dev.earshot.verifier.infer.search.SupportingLemmaFinder.joined;

import dev.earshot.verifier.infer.search.GoalProver.Attempt;
import dev.earshot.verifier.logic.formula.Rewriting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Takes a goal that holds in small groups to a proof for every n. The attempts grow longer, and between them other groups
 * are asked whether the goal is true at all. Each method tells whether the goal is proved now, or open for another try.
 */
final class ProofEscalation {
    /** With so many lemmas, a short attempt fails for want of effort rather than of a lemma. */
    private static final int MANY_LEMMAS = 8;

    private final InductionChecker induction;
    private final GoalProver prover;
    private final LemmaPool pool;
    private final LemmasOfAllRounds allRounds;
    private final InvariantSearchListener progress;

    /** With altered messages, a composed proof or counterexample that is not found soon is seldom found later. */
    private final boolean hasLiars;

    /** Once one goal has been cut, the lemmas between the rounds are there, and to cut another costs little. */
    private boolean hasCut;

    /** A conjecture is probably true, so it gets the prover's long attempts, until those have failed once. */
    private boolean isPatient = true;

    /** The first conjecture that resists the short attempts gets the long ones only if no other lemma can replace it. */
    private Optional<CandidateLemma> postponed = Optional.empty();

    private boolean hasPostponed;

    ProofEscalation(
            InductionChecker induction,
            GoalProver prover,
            LemmaPool pool,
            LemmasOfAllRounds allRounds,
            boolean hasLiars,
            InvariantSearchListener progress) {
        this.hasLiars = hasLiars;
        this.induction = induction;
        this.prover = prover;
        this.pool = pool;
        this.allRounds = allRounds;
        this.progress = progress;
    }

    /**
     * @param free the lemmas in use
     * @param likely those that cost little more
     */
    boolean prove(
            ProofGraphNode goal, List<CandidateLemma.AtPoint> free, Supplier<List<CandidateLemma.AtPoint>> likely) {
        if (goal.form.isInitial()) {
            return isProved(goal, List.of(), Attempt.GLANCE)
                    || isReopened(goal, induction.failsInAnotherGroup(goal))
                    || isProved(goal, List.of(), Attempt.BRIEF);
        }
        if (isReopened(goal, induction.failsInSmallerGroup(goal))) {
            return true;
        }
        // in a small group every number is bounded, whatever the lemmas say
        List<CandidateLemma.AtPoint> lean =
                joined(goal.support, free.stream().filter(this::isBound).toList());
        Attempt first = firstAttempt(goal);
        if (isProved(goal, lean, first)) {
            return true;
        }
        if (first == Attempt.HASTY || (hasLiars && goal.form.hearsInSeveralRounds()) || allRounds.addThoseOf(goal)) {
            return cut(goal);
        }
        if (isReopened(goal, induction.failsInAnotherGroup(goal))) {
            return true;
        }
        if (hasCut && goal.form.hearsInSeveralRounds()) {
            return cut(goal);
        }
        // a larger group may need any lemma, and a property may spare the prover an argument that it cannot find
        goal.perhaps = joined(free, likely.get()).stream()
                .filter(it -> !Rewriting.speaksOfStart(it.term()))
                .filter(it -> free.contains(it) || it.lemma().property.isPresent() || isBound(it))
                .toList();
        boolean isTooLarge =
                goal.form.hearsInSeveralRounds() && joined(lean, goal.perhaps).size() >= 2 * MANY_LEMMAS;
        return (!isTooLarge && isProved(goal, lean, Attempt.GLANCE))
                || isReopened(goal, induction.failsInLargerGroup(goal))
                || (goal.form.hearsInSeveralRounds() ? proveSeveralRounds(goal, lean) : proveOneRound(goal, lean));
    }

    /** Cuts a composed goal if its last round follows from the lemmas that all rounds keep. */
    boolean cutAtOnce(ProofGraphNode goal) {
        return goal.form.isComposed() && allRounds.support(goal) && cut(goal);
    }

    /** A phase with many lemmas takes the prover long. Once it has failed to follow one, it gets little effort for the next. */
    private Attempt firstAttempt(ProofGraphNode goal) {
        if (goal.speaksOfKeys()) {
            return Attempt.PERSISTENT;
        }
        if (hasLiars || !goal.form.hearsInSeveralRounds() || goal.support.size() < MANY_LEMMAS) {
            return Attempt.GLANCE;
        }
        return hasCut ? Attempt.HASTY : Attempt.PERSISTENT;
    }

    /** The other strategies seldom follow several rounds, and take long to fail. */
    private boolean proveSeveralRounds(ProofGraphNode goal, List<CandidateLemma.AtPoint> lean) {
        goal.perhaps = List.of();
        return isProved(goal, lean, Attempt.PERSISTENT) || cut(goal);
    }

    private boolean proveOneRound(ProofGraphNode goal, List<CandidateLemma.AtPoint> lean) {
        boolean isFalse = induction.failsAmongBlocks(goal);
        if (isFalse) {
            progress.failsInLargeGroup();
        } else {
            goal.perhaps = goal.perhaps.stream().filter(it -> !it.counts()).toList();
            if (isProved(goal, lean, Attempt.BRIEF) || cut(goal)) {
                return true;
            }
        }
        if (!isFalse
                && isPatient
                && goal.keeps.filter(it -> pool.isConjectured(it.lemma())).isPresent()) {
            if (!hasPostponed) {
                hasPostponed = true;
                postponed = goal.keeps.map(CandidateLemma.AtPoint::lemma);
                return false;
            }
            progress.triesAtLength(goal.keeps.map(pool::name));
            isPatient = isProved(goal, lean, Attempt.LONG);
            progress.triesAtLength(Optional.empty());
            return isPatient;
        }
        // a claim cannot be exchanged, so it gets other lemmas for as long as its budget lasts
        return goal.isClaimed() && avoidCostliest(goal);
    }

    /** Whether a conjecture was given up without the long attempts; it is a candidate again. */
    boolean readmitsPostponed() {
        Optional<CandidateLemma> lemma = postponed;
        postponed = Optional.empty();
        lemma.ifPresent(CandidateLemma::readmit);
        return lemma.isPresent();
    }

    /** Small groups have no large numbers, so the prover chooses among these lemmas against an overflow. */
    boolean proveInRange(ProofGraphNode goal, List<CandidateLemma.AtPoint> lemmas) {
        goal.perhaps = lemmas.stream()
                .filter(it -> !it.counts() && it.lemma().property.isEmpty())
                .toList();
        return isProved(goal, List.of(), goal.form.isComposed() ? Attempt.GLANCE : Attempt.BRIEF) || cut(goal);
    }

    /**
     * Proves goals again without the lemmas that no proof has used, so that the report does not list those.
     *
     * @param known the lemmas of earlier proofs
     * @param establishing gives the proved goals of each other lemma on which the root rests
     */
    void dropUnused(
            ProofGraphNode root,
            Set<CandidateLemma.AtPoint> known,
            Function<CandidateLemma.AtPoint, List<ProofGraphNode>> establishing) {
        Set<CandidateLemma.AtPoint> used = new HashSet<>(known);
        List<ProofGraphNode> goals = new ArrayList<>(List.of(root));
        for (int i = 0; i < goals.size(); i++) {
            if (!used.containsAll(goals.get(i).support)) {
                prover.used(goals.get(i)).stream()
                        .filter(used::add)
                        .map(establishing)
                        .forEach(goals::addAll);
            }
        }
        for (ProofGraphNode goal : goals) {
            List<CandidateLemma.AtPoint> fewer =
                    goal.support.stream().filter(used::contains).toList();
            if (fewer.size() < goal.support.size() && prover.proves(goal, fewer, Attempt.GLANCE)) {
                goal.support = fewer;
            }
        }
    }

    private boolean isBound(CandidateLemma.AtPoint lemma) {
        return pool.isBasic(lemma.lemma()) && lemma.isBound();
    }

    /** Lets a composed goal start anew with its last round alone; false for any other goal. */
    private boolean cut(ProofGraphNode goal) {
        if (!goal.form.isComposed()) {
            return false;
        }
        hasCut = true;
        goal.restate(goal.single);
        return true;
    }

    private static boolean avoidCostliest(ProofGraphNode goal) {
        Optional<CandidateLemma> costliest = goal.support.stream()
                .map(CandidateLemma.AtPoint::lemma)
                .filter(it -> it.property.isEmpty())
                .max(Comparator.comparingDouble(it -> it.cost));
        costliest.ifPresent(goal.unhelpful::add);
        return isReopened(goal, costliest.isPresent());
    }

    private static boolean isReopened(ProofGraphNode goal, boolean hasLearned) {
        if (hasLearned) {
            goal.reopen();
        }
        return hasLearned;
    }

    /** Tries a proof from these lemmas, and from those that the goal perhaps needs. */
    private boolean isProved(ProofGraphNode goal, List<CandidateLemma.AtPoint> lemmas, Attempt attempt) {
        Optional<List<CandidateLemma.AtPoint>> needed = prover.prove(goal, lemmas, goal.perhaps, attempt);
        needed.ifPresent(support -> {
            goal.support = support;
            goal.perhaps = List.of();
            goal.status = ProofGraphNode.Status.PROVED;
        });
        return needed.isPresent();
    }
}
