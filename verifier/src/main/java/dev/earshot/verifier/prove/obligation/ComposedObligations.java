package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ComposedPhase.Premise;
import dev.earshot.verifier.prove.obligation.ProofObligation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The trusted rule that an obligation may assume the earlier rounds of its phase. Any number of threads may use one
 * instance.
 *
 * <p>Take the first moment of a run at which a claim is false or an operation fails. All earlier rounds of its phase
 * have run without a fault, and every invariant and lemma has held in them. So their premises are true, and the
 * composed obligation is false, as the one of the single round is. Of its own round, a composed obligation has exactly
 * the hypotheses of the single one. The good rounds of a termination are composed likewise, from the first of them.
 */
@NullMarked
public final class ComposedObligations {
    private final RoundSystem system;
    private final Premises premises;
    private final IntegerRangePremises integers;
    private final ComposedPhase opening;
    private final ComposedPhase phase;
    private final Map<ProofObligation, ComposedObligation> known = new ConcurrentHashMap<>();

    /** The rule for the obligations of this system. */
    public ComposedObligations(RoundSystem system) {
        this.system = system;
        this.premises = new Premises(system);
        this.integers = new IntegerRangePremises(system);
        this.opening = ComposedPhase.ofOpening(system);
        this.phase = ComposedPhase.of(system);
    }

    /** The obligation with its earlier rounds; empty if it has none, or if it is not about the states of a run. */
    public Optional<ComposedObligation> of(ProofObligation single) {
        boolean isAboutRuns = single.restsOnInvariants()
                && single.origin().stage().isAfter(OperationOrigin.Stage.INITIAL_STATE)
                && single.alternatives().size() == 1;
        return isAboutRuns && step(single) > 0
                ? Optional.of(known.computeIfAbsent(single, this::composed))
                : Optional.empty();
    }

    /** The composed sequent of an obligation with one alternative, or that alternative if there is no composed one. */
    public Sequent sequent(ProofObligation single) {
        return of(single)
                .map(ComposedObligation::sequent)
                .orElseGet(() -> single.alternatives().get(0));
    }

    /** Any sequent about the round at this place in all runs, with the earlier rounds; empty if there are none. */
    public Optional<Sequent> withEarlierRounds(int round, Sequent single) {
        boolean isOfOpening = round < system.places().opening();
        ComposedPhase rounds = isOfOpening ? opening : phase;
        int step = isOfOpening ? round : round - system.places().opening();
        if (step == 0) {
            return Optional.empty();
        }
        List<Premise> given = rounds.history(step, any -> false);
        given.addAll(rounds.moved(step, single.hypotheses()));
        return Optional.of(rounds.sequent(single.name(), given, rounds.at(step, single.goal())));
    }

    private boolean isOfOpening(ProofObligation single) {
        return single.round() < system.places().opening();
    }

    private int step(ProofObligation single) {
        if (single.kind() == Kind.LINK) {
            return single.link().orElse(0);
        }
        return single.round() - (isOfOpening(single) ? 0 : system.places().opening());
    }

    private ComposedObligation composed(ProofObligation single) {
        ComposedPhase rounds = isOfOpening(single) ? opening : phase;
        int step = step(single);
        Sequent own = single.alternatives().get(0);
        Optional<GoodRoundChain> chain = chain(single);

        List<Premise> given = rounds.history(step, leftOut(single));
        chain.ifPresent(it -> rounds.goodRounds(it, step).forEach(each -> given.add(new Premise(each))));
        given.addAll(rounds.moved(step, own.hypotheses()));
        Labelled goal = rounds.at(step, own.goal());

        ProofObligation ranged = withRanges(new ProofObligation(
                single.kind(),
                single.claim(),
                single.name(),
                single.words(),
                single.where(),
                single.round(),
                List.of(rounds.sequent(own.name(), given, goal)),
                consistent(rounds, step, single),
                single.origin(),
                List.of(),
                single.link(),
                single.isOfUnreadCounter()));
        Sequent sequent = ranged.alternatives().get(0);
        Sequent once = new Sequent(sequent.name(), rounds.distinct(sequent.hypotheses()), goal);
        List<Labelled> complete = new ArrayList<>(once.hypotheses());
        complete.addAll(rounds.hypotheses(given));
        return new ComposedObligation(
                single,
                ranged.with(single.name(), List.of(once), ranged.ranges()),
                new Sequent(own.name(), rounds.distinct(complete), goal),
                rounds,
                step);
    }

    private synchronized ProofObligation withRanges(ProofObligation composed) {
        return integers.withRanges(composed);
    }

    /**
     * The earlier rounds can be run from a state that satisfies the invariants. What is claimed of the moments between
     * is left out, since a false claim there would make every later proof look vacuous.
     */
    private List<Labelled> consistent(ComposedPhase rounds, int step, ProofObligation single) {
        List<Premise> all = rounds.history(0, any -> false);
        for (int earlier = 0; earlier < step; earlier++) {
            all.addAll(rounds.transition(earlier));
        }
        List<Labelled> consistent = new ArrayList<>(rounds.hypotheses(all));
        chain(single).ifPresent(chain -> {
            consistent.addAll(rounds.reachedBefore(chain, 0));
            consistent.addAll(rounds.hypotheses(rounds.transition(step)));
            for (int good = 0; good <= step; good++) {
                consistent.addAll(rounds.conditions(chain, good));
            }
        });
        return premises.sinceStart(
                consistent, single.alternatives().get(0).goal().formula());
    }

    /** Only the obligation of a good round may assume that the earlier rounds were good. */
    private Optional<GoodRoundChain> chain(ProofObligation single) {
        return system.terminations().stream()
                .filter(chain -> single.kind() == Kind.LINK && chain.name().equals(single.claim()))
                .findFirst();
    }

    /** What the author's {@code using} keeps from the proof, it keeps from the earlier rounds too. */
    private Predicate<Labelled> leftOut(ProofObligation single) {
        Optional<GuidedClaim> guided = switch (single.kind()) {
            case LINK ->
                chain(single).map(chain -> chain.links().get(step(single)).reached());
            case KEPT, FOLLOWS, STEP ->
                Stream.concat(system.presence().stream(), system.claims().stream())
                        .filter(claim -> claim.name().equals(single.claim()))
                        .findFirst();
            case INITIAL, DEFINED, IN_RANGE, ENFORCED, POSSIBLE -> Optional.empty();
        };
        return guided.map(claim -> premises.leftOutBy(claim, single.round())).orElse(any -> false);
    }
}
