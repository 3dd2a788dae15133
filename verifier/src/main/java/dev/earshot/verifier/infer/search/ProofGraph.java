package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.search.ProofGraphNode.Status;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.attempts.Attempt;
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
    /** How often a lemma that has failed in a further group may lose its support. */
    private static final int SETBACKS = 2;

    private static final int REJECTIONS_PER_BATCH = 3;

    private final InductionGoals goals;
    private final ProofEscalation escalation;
    private final ReachableStateSamples examples;
    private final SupportingLemmaFinder supporter;
    private final LemmaPool pool;
    private final FieldCones cones;
    private final InvariantSearchListener progress;
    private final LemmaTrace trace;
    private final List<CandidateLemma> properties;
    private final Map<CandidateLemma.AtPoint, List<ProofGraphNode>> nodes = new HashMap<>();
    /** The lemmas of the proofs that are finished. */
    private final Set<CandidateLemma.AtPoint> proved = new LinkedHashSet<>();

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
            if (!goal.assumed().stream().allMatch(ProofGraph.this::isPlausible)) {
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

        /** Of the open goals, those of the doubtful lemmas come first: if one is false, the work on the others may be in vain. */
        Optional<ProofGraphNode> first(Status status) {
            return goals.stream()
                    .filter(it -> it.status == status)
                    .min(Comparator.comparingInt(it -> status == Status.OPEN ? credit(it) : 0));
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
            ProofEscalation escalation,
            ReachableStateSamples examples,
            SupportingLemmaFinder supporter,
            LemmaPool pool,
            FieldCones cones,
            InvariantSearchListener progress,
            LemmaTrace trace) {
        this.trace = trace;
        this.goals = goals;
        this.escalation = escalation;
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

    /** The lower, the more often such a lemma is false. What is claimed has the lowest, as its lemmas hang on it. */
    private int credit(ProofGraphNode goal) {
        if (goal.isClaimed()) {
            return 0;
        }
        CandidateLemma.AtPoint kept = goal.keeps.orElseThrow();
        if (!pool.isConjectured(kept.lemma())) {
            return 1;
        }
        return kept.relatesProcesses() && !kept.counts() ? 2 : 3;
    }

    static boolean isProperty(GuidedClaim claim) {
        return claim.kind() == GuidedClaim.Kind.PROPERTY || claim.kind() == GuidedClaim.Kind.PROPERTY_SINCE_START;
    }

    List<CandidateLemma.AtPoint> proved(Predicate<Integer> atPoint) {
        return proved.stream().filter(it -> atPoint.test(it.point())).toList();
    }

    /** What is true of all sampled states, and simple or claimed. */
    List<Term> believed(int round) {
        return Stream.concat(
                        properties.stream()
                                .flatMap(it -> it.property.orElseThrow().at(round).stream())
                                .map(GuidedClaim.At::formula),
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
                finish(root);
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
            boolean isOverflow = goal.equals(root) && obligation.kind() == ProofObligation.Kind.IN_RANGE;
            if (isOverflow
                    ? escalation.proveInRange(goal, likely(goal, closure))
                    : trace.step(goal, () -> advance(goal, closure))) {
                continue;
            }
            if (goal.isClaimed() && escalation.readmitsPostponed()) {
                goal.reopen();
            } else if (goal.keeps.isEmpty() || !reject(goal.keeps.get(), obligation)) {
                return false;
            }
        }
    }

    /** Keeps the lemmas of a goal whose proof is complete. */
    private void finish(ProofGraphNode root) {
        try {
            escalation.dropUnused(root, proved, lemma -> nodes.getOrDefault(lemma, List.of()));
        } catch (InferenceBudget.BudgetSpentException e) {
            // the proof stands with the lemmas that it has
        }
        Set<CandidateLemma.AtPoint> established = new Closure(root).lemmas;
        proved.addAll(established);
        established.forEach(lemma -> trace.ended(lemma, Attempt.Result.PROVED));
    }

    /** Finds the support of an open goal, or the proof of a supported one; false if the goal has failed. */
    private boolean advance(ProofGraphNode goal, Closure closure) {
        if (escalation.cutAtOnce(goal)) {
            return true;
        }
        return goal.status == Status.OPEN
                ? support(goal, closure)
                : escalation.prove(goal, closure.free(goal), () -> likely(goal, closure));
    }

    /** Gives up a lemma, and tells whether the obligation may be proved without it. */
    private boolean reject(CandidateLemma.AtPoint failed, ProofObligation obligation) {
        CandidateLemma lemma = failed.lemma();
        boolean isRefuted = !isPlausible(failed);
        trace.ended(failed, isRefuted ? Attempt.Result.REFUTED : Attempt.Result.STUCK);
        progress.givesUpLemma();
        pool.giveUp(failed);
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
                Optional<List<CandidateLemma.AtPoint>> other = user.status == Status.PROVED || user.isCostly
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
        if (!goal.isClaimed() && !goal.furtherGroups.isEmpty() && goal.setbacks > SETBACKS) {
            // most likely it is true of the first group only, and no run has shown that
            return false;
        }
        Optional<List<CandidateLemma.AtPoint>> found =
                supporter.support(goal, closure.free(goal), () -> likely(goal, closure));
        found.ifPresent(support -> {
            goal.support = support;
            goal.status = Status.SUPPORTED;
        });
        return found.isPresent();
    }
}
