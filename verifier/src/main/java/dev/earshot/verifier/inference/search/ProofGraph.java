package dev.earshot.verifier.inference.search;

import static dev.earshot.verifier.inference.search.SupportingLemmaFinder.joined;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.inference.search.GoalProver.Attempt;
import dev.earshot.verifier.inference.search.ProofGraphNode.Status;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.StatedClaim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Works backwards from the claims. Each goal gets lemmas that support it, and each lemma the goal that the preceding
 * rounds establish it. A lemma whose goal fails is rejected, and the goals that rested on it are open again. When no
 * goal is open in small groups, each is proved for every n.
 *
 * <p>A goal is first composed with the earlier rounds of its phase, so that its lemmas are about the start of a phase. If
 * it holds in small groups and the prover cannot follow, it is cut: its last round stands alone, and gets lemmas about the
 * start of that round.
 */
final class ProofGraph {
    /** How often a claim gets other lemmas because the prover cannot follow. */
    private static final int RETRIES = 2;

    private static final int REJECTIONS_PER_BATCH = 3;

    private final InductionGoals goals;
    private final InductionChecker induction;
    private final GoalProver prover;
    private final ReachableStateSamples examples;
    private final SupportingLemmaFinder supporter;
    private final LemmaPool pool;
    private final FieldCones cones;
    private final InvariantSearchListener progress;
    private final List<CandidateLemma> properties;
    private final Map<CandidateLemma.AtPoint, List<ProofGraphNode>> nodes = new HashMap<>();
    /** The lemmas of the proofs that are finished. */
    private final Set<CandidateLemma.AtPoint> proved = new LinkedHashSet<>();

    /** A conjecture is probably true, so it gets the prover's long attempts, until those have failed once. */
    private boolean isPatient = true;

    private int rejections;

    /** What one obligation rests on besides the finished proofs. */
    private final class Closure {
        final Set<CandidateLemma.AtPoint> lemmas = new LinkedHashSet<>();
        final List<ProofGraphNode> goals = new ArrayList<>();

        /** Reopens the goals that rest on a rejected lemma. */
        Closure(ProofGraphNode root) {
            collect(root);
        }

        private void collect(ProofGraphNode goal) {
            if (!goal.support.stream().allMatch(ProofGraph.this::isPlausible)) {
                goal.setbacks++;
                goal.reopen();
            }
            goals.add(goal);
            for (CandidateLemma.AtPoint lemma : goal.support) {
                if (!proved.contains(lemma) && lemmas.add(lemma)) {
                    nodes.computeIfAbsent(lemma, ProofGraph.this.goals::of).forEach(this::collect);
                }
            }
        }

        Optional<ProofGraphNode> first(Status status) {
            return goals.stream().filter(it -> it.status == status).findFirst();
        }

        /** The lemmas that the goal may assume at no further cost. */
        List<CandidateLemma.AtPoint> free(ProofGraphNode goal) {
            return Stream.concat(proved.stream(), lemmas.stream())
                    .filter(it -> it.point() == goal.form.round() || it.point() == goal.form.point())
                    .filter(it -> !goal.unhelpful.contains(it.lemma()))
                    .toList();
        }
    }

    ProofGraph(
            InductionGoals goals,
            InductionChecker induction,
            GoalProver prover,
            ReachableStateSamples examples,
            SupportingLemmaFinder supporter,
            LemmaPool pool,
            FieldCones cones,
            InvariantSearchListener progress) {
        this.goals = goals;
        this.induction = induction;
        this.prover = prover;
        this.examples = examples;
        this.supporter = supporter;
        this.pool = pool;
        this.cones = cones;
        this.progress = progress;
        this.properties = goals.system.claims().stream()
                .filter(ProofGraph::isProperty)
                .map(it -> new CandidateLemma(it, goals.rounds()))
                .toList();
    }

    static boolean isProperty(GuidedClaim claim) {
        return claim.kind() == StatedClaim.Kind.PROPERTY || claim.kind() == StatedClaim.Kind.PROPERTY_SINCE_START;
    }

    List<CandidateLemma.AtPoint> proved(Predicate<Integer> atPoint) {
        return proved.stream().filter(it -> atPoint.test(it.point())).toList();
    }

    /** What is true of all sampled states, and simple or claimed. */
    List<Term> believed(int round) {
        return Stream.concat(
                        properties.stream()
                                .flatMap(it -> it.property.orElseThrow().at(round).stream())
                                .map(StatedClaim.At::formula),
                        pool.basicsSoFar(round).stream().map(CandidateLemma.AtPoint::term))
                .toList();
    }

    private boolean isPlausible(CandidateLemma.AtPoint each) {
        return proved.contains(each) || each.lemma().isPlausible(each.point(), examples);
    }

    /** Whether the goal was proved for every n, with all lemmas that it rests on. */
    boolean close(ProofGraphNode root, ProofObligation obligation) {
        boolean isPruned = false;
        while (true) {
            Closure closure = new Closure(root);
            Optional<ProofGraphNode> open = closure.first(Status.OPEN);
            if (open.isEmpty() && !isPruned) {
                isPruned = !prune(closure);
                continue;
            }
            Optional<ProofGraphNode> next = open.or(() -> closure.first(Status.SUPPORTED));
            if (next.isEmpty()) {
                proved.addAll(closure.lemmas);
                return true;
            }
            ProofGraphNode goal = next.get();
            isPruned &= open.isEmpty();
            progress.at(
                    (int) closure.goals.stream()
                            .filter(it -> it.status != goal.status)
                            .count(),
                    closure.goals.size(),
                    "a step of inferring invariants for " + obligation.claim());
            boolean isOverflow = goal.equals(root) && obligation.kind() == Obligation.Kind.IN_RANGE;
            if (isOverflow
                    ? proveInRange(goal, closure)
                    : open.isPresent() ? support(goal, closure) : prove(goal, closure)) {
                continue;
            }
            if (goal.keeps.isEmpty() || !reject(goal.keeps.get(), obligation)) {
                return false;
            }
        }
    }

    /** Gives up a lemma, and tells whether the obligation may be proved without it. */
    private boolean reject(CandidateLemma.AtPoint failed, ProofObligation obligation) {
        CandidateLemma lemma = failed.lemma();
        boolean isRefuted = !isPlausible(failed);
        lemma.reject(failed.point());
        if (!isRefuted && !goals.points.isGap(failed.point()) && !pool.isBasic(lemma)) {
            // to establish it anew in each phase takes lemmas that merely restate it
            IntStream.range(0, goals.rounds()).forEach(lemma::reject);
        }
        if (lemma.property.filter(it -> it.name().equals(obligation.claim())).isPresent()) {
            return false;
        }
        if (++rejections % REJECTIONS_PER_BATCH == 0) {
            // these may be false in states that no run has reached yet
            examples.extend();
        }
        return true;
    }

    /** Drops one lemma whose uses the others can take over, and tells whether there was one. */
    private boolean prune(Closure closure) {
        List<CandidateLemma.AtPoint> costliestFirst = closure.lemmas.stream()
                .filter(it -> it.lemma().property.isEmpty())
                .sorted(Comparator.comparingDouble(it -> -it.lemma().cost))
                .toList();
        for (CandidateLemma.AtPoint lemma : costliestFirst) {
            List<ProofGraphNode> users = closure.goals.stream()
                    .filter(it -> it.support.contains(lemma) && !it.keeps.equals(Optional.of(lemma)))
                    .toList();
            Map<ProofGraphNode, List<CandidateLemma.AtPoint>> others = new LinkedHashMap<>();
            for (ProofGraphNode user : users) {
                Optional<List<CandidateLemma.AtPoint>> other = user.status == Status.PROVED
                        ? Optional.empty()
                        : supporter.without(user, lemma, closure.free(user));
                if (other.isEmpty()) {
                    break;
                }
                others.put(user, other.get());
            }
            if (others.size() == users.size()) {
                others.forEach((user, support) -> user.support = support);
                return true;
            }
        }
        return false;
    }

    /** The lemmas that cost little more than those in use, the most welcome first. */
    private List<CandidateLemma.AtPoint> likely(ProofGraphNode goal, Closure closure) {
        int round = goal.form.round();
        Set<Function> cone = cones.closed(goal);
        List<CandidateLemma.AtPoint> likely = new ArrayList<>();
        goal.keeps.ifPresent(kept -> likely.add(supporter.placed(kept.lemma(), goal.form)));
        likely.addAll(pool.basics(round, cone));
        Stream.concat(proved.stream(), closure.lemmas.stream())
                .forEach(each -> likely.add(each.lemma().at(round)));
        properties.forEach(each -> likely.add(each.at(round)));
        return likely.stream()
                .distinct()
                .filter(each -> isPlausible(each) && !goal.unhelpful.contains(each.lemma()))
                .toList();
    }

    private boolean support(ProofGraphNode goal, Closure closure) {
        if (goal.form.isInitial() && goal.furtherGroups.isEmpty()) {
            // the samples have initial states
            goal.status = Status.SUPPORTED;
            return true;
        }
        if (!goal.isClaimed() && !goal.furtherGroups.isEmpty() && goal.setbacks > RETRIES) {
            // most likely it is true of the first group only, and no run has shown that
            return false;
        }
        List<CandidateLemma.AtPoint> free = closure.free(goal);
        Optional<SupportingLemmaFinder.Support> found = supporter.support(goal, free, () -> likely(goal, closure));
        if (found.isEmpty()) {
            return false;
        }
        goal.support = found.get().needed();
        goal.perhaps = found.get().perhaps();
        goal.status = Status.SUPPORTED;
        return true;
    }

    /** Small groups have no large numbers, so the prover chooses the lemmas against an overflow. */
    private boolean proveInRange(ProofGraphNode goal, Closure closure) {
        List<CandidateLemma.AtPoint> likely = likely(goal, closure).stream()
                .filter(it -> !it.counts() && it.lemma().property.isEmpty())
                .toList();
        Attempt attempt = goal.form.isComposed() ? Attempt.GLANCE : Attempt.BRIEF;
        return isProved(goal, prover.prove(goal, List.of(), likely, attempt)) || cut(goal);
    }

    /** Whether the goal is proved now, or open for another attempt. */
    private boolean prove(ProofGraphNode goal, Closure closure) {
        if (isProved(goal, prover.prove(goal, goal.support, List.of(), Attempt.GLANCE))) {
            return true;
        }
        if (induction.failsInAnotherGroup(goal)) {
            goal.reopen();
            return true;
        }
        if (proveWithMore(goal, closure) || cut(goal)) {
            return true;
        }
        if (induction.failsInLargerGroup(goal)) {
            goal.reopen();
            return true;
        }
        boolean isFalse = induction.failsAmongBlocks(goal);
        if (isFalse) {
            progress.failsInLargeGroup();
        }
        if (!isFalse
                && isPatient
                && goal.keeps.filter(it -> pool.isConjectured(it.lemma())).isPresent()) {
            progress.triesAtLength(goal.keeps.map(pool::name));
            isPatient = isProved(goal, prover.prove(goal, goal.support, List.of(), Attempt.LONG));
            progress.triesAtLength(Optional.empty());
            return isPatient;
        }
        return goal.isClaimed() && goal.unhelpful.size() < RETRIES && avoidCostliest(goal);
    }

    /**
     * In a small group every number is bounded, whatever the lemmas say. And a property that they imply there may spare
     * the prover an argument that it cannot find.
     */
    private boolean proveWithMore(ProofGraphNode goal, Closure closure) {
        if (goal.form.isInitial()) {
            return isProved(goal, prover.prove(goal, List.of(), List.of(), Attempt.BRIEF));
        }
        List<CandidateLemma.AtPoint> simple = joined(
                goal.support,
                closure.free(goal).stream()
                        .filter(it -> !it.counts() && !SpecStatementWriter.speaksOfStart(it.term()))
                        .toList());
        List<CandidateLemma.AtPoint> further = likely(goal, closure).stream()
                .filter(it -> it.lemma().property.isPresent()
                        ? !SpecStatementWriter.speaksOfStart(it.term())
                        : pool.isBasic(it.lemma()) && it.isBound())
                .toList();
        further =
                joined(further, goal.perhaps.stream().filter(this::isPlausible).toList());
        // the other strategies seldom follow several rounds, and take long to fail
        return isProved(goal, prover.prove(goal, simple, further, Attempt.GLANCE))
                || (!goal.form.hearsInSeveralRounds()
                        && isProved(goal, prover.prove(goal, goal.support, further, Attempt.BRIEF)));
    }

    /** Lets a composed goal start anew with its last round alone; false for any other goal. */
    private boolean cut(ProofGraphNode goal) {
        boolean isComposed = goal.form.isComposed();
        if (isComposed) {
            goal.restate(goal.single);
        }
        return isComposed;
    }

    private static boolean avoidCostliest(ProofGraphNode goal) {
        Optional<CandidateLemma> costliest = goal.support.stream()
                .map(CandidateLemma.AtPoint::lemma)
                .filter(it -> it.property.isEmpty())
                .max(Comparator.comparingDouble(it -> it.cost));
        costliest.ifPresent(lemma -> {
            goal.unhelpful.add(lemma);
            goal.reopen();
        });
        return costliest.isPresent();
    }

    private static boolean isProved(ProofGraphNode goal, Optional<List<CandidateLemma.AtPoint>> needed) {
        needed.ifPresent(support -> {
            goal.support = support;
            goal.status = Status.PROVED;
        });
        return needed.isPresent();
    }
}
