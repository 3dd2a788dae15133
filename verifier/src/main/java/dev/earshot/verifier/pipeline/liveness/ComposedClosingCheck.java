package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.refute.Execution;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Whether good rounds that were proved together still reach their goal if some of them close early.
 *
 * <p>Such a proof may use the {@code when} of any earlier round, so it is not enough that a round which closes early
 * reaches its own {@code then}. Here those rounds close as {@link EarlyClosingCheck} says, all at once, and the others
 * satisfy their conditions. No claim between the rounds is assumed.
 */
final class ComposedClosingCheck {
    private final ComposedPhase phase;
    private final NavigableMap<Integer, EarlyClosingCheck> early;
    private final ComposedObligation obligation;
    private final Sequent inCone;

    /** A case, and the good round that misses its condition in it. */
    record Found(int link, EarlyClosingExample example) {}

    /**
     * @param last the good round whose claim is to be reached
     * @param early by good round, those up to the last that may miss their conditions; at least one
     */
    ComposedClosingCheck(
            RoundSystem system, GoodRoundChain chain, int last, NavigableMap<Integer, EarlyClosingCheck> early) {
        this.phase = ComposedPhase.of(system);
        this.early = early;
        List<Labelled> given = new ArrayList<>(phase.reachedBefore(chain, 0));
        for (int step = 0; step <= last; step++) {
            EarlyClosingCheck closing = early.get(step);
            if (closing == null) {
                given.addAll(phase.conditions(chain, step));
                continue;
            }
            for (Labelled each : closing.closedWithLemmas()) {
                given.add(new Labelled(each.label(), LiveProcessTerms.at(phase, step, each.formula())));
            }
        }
        int round = phase.round(last).index();
        GuidedClaim then = chain.links().get(last).reached();
        Term reached = LiveProcessTerms.stated(List.of(then), system.places().place(round + 1));
        Labelled goal = new Labelled(then.name(), phase.at(last, system.after(round, reached)));
        this.inCone = phase.sequent("enough in " + chain.name(), last + 1, given, goal);

        List<Labelled> all = new ArrayList<>(inCone.hypotheses());
        phase.premises(last + 1).stream().filter(each -> !all.contains(each)).forEach(all::add);
        Sequent complete = new Sequent(inCone.name(), all, goal);
        ProofObligation link = new ProofObligation(
                ProofObligation.Kind.LINK,
                chain.name(),
                inCone.name(),
                then.where(),
                round,
                List.of(inCone),
                List.of(),
                OperationOrigin.STATEMENT,
                List.of());
        this.obligation = new ComposedObligation(link, link, complete, phase, last);
    }

    /**
     * The good rounds whose claims must be reached, in order. Besides the last composed one, these are the rounds before
     * a condition that reads the state. Only their claims show that it can be met, and a check that assumes it would
     * pass wherever closing early has made it impossible.
     *
     * @param lastComposed the last good round whose proof has used earlier ones; -1 if none has
     */
    static List<Integer> ends(RoundSystem system, GoodRoundChain chain, int lastComposed) {
        return IntStream.rangeClosed(0, lastComposed)
                .filter(link -> link == lastComposed || readsState(system, chain, link + 1))
                .boxed()
                .toList();
    }

    private static boolean readsState(RoundSystem system, GoodRoundChain chain, int link) {
        Term when = LiveProcessTerms.stated(
                chain.links().get(link).conditions(), system.places().inPhases(link));
        return !LiveProcessTerms.isStateless(LiveProcessTerms.heardByAll(when));
    }

    /** That the rounds reach the claim of the last. */
    Sequent sequent() {
        return inCone;
    }

    /** Whether the rounds are proved, for all n, to reach the claim of the last. */
    boolean reachesGoal(Prover prover) {
        return new ProofSearch.Goal(prover, inCone, List.of(EarlyClosingCheck.BY_SENDERS))
                        .glance()
                        .isPresent()
                || ProofSearch.Goal.briefly(prover, inCone) instanceof Outcome.Proved;
    }

    /** A small case in which a round closes early, and the real code then misses the goal. */
    Optional<Found> smallCase(Prover prover, int least, int largest, Counterexamples<?> real) {
        Sequent executable = Counterexamples.executable(obligation);
        long effort = 0;
        for (int n = least; n <= largest && effort < EarlyClosingCheck.SEARCHES; n++) {
            SearchResult result = prover.refute(executable, n);
            effort += result.effort();
            if (result instanceof SearchResult.Found found
                    && real.execute(obligation, found.structure()) instanceof Execution.Reproduced run) {
                return Optional.of(blamed(found.structure(), run));
            }
        }
        return Optional.empty();
    }

    private Found blamed(Structure model, Execution.Reproduced run) {
        int link = early.entrySet().stream()
                .filter(each -> each.getValue().misses(inStep(model, each.getKey())))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(early::firstKey);
        String goal = run.trace().violation().isPresent() ? '"' + inCone.goal().label() + '"' : "its inferred goal";
        String missed = goal + " is false after " + (link == obligation.step() ? "it" : "the good rounds");
        return new Found(
                link,
                EarlyClosingExample.of(
                        run.trace().schedule(),
                        inStep(model, link),
                        Objects.requireNonNull(early.get(link)).needs(),
                        missed));
    }

    private Structure inStep(Structure model, int step) {
        Structure.Builder single = phase.projected(model, step).toBuilder();
        model.table(LiveProcessTerms.LIVE).forEach((at, value) -> single.set(LiveProcessTerms.LIVE, at, value));
        return single.build();
    }
}
