package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.SmallestGroups;
import dev.earshot.verifier.prove.smt.ModelQuery;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import dev.earshot.verifier.refute.Counterexamples;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Finds a step that shows why a claim stays open. A state that merely violates a property would teach nothing. */
public final class OpenClaimExplainer {
    /** A step of fewer processes seldom shows what an invariant has to say. */
    private static final int FEWEST = 2;

    /** Whether a step of n processes breaks the obligation. */
    private record Question(ProofObligation obligation, Optional<ComposedObligation> composed, Sequent sequent, int n) {
        InvariantSearch.FirstOpenGoal answered(String claim, RoundSystem system, SearchResult.Found step) {
            return new InvariantSearch.FirstOpenGoal(
                    claim, system, obligation, composed, Optional.of(step.structure()));
        }
    }

    private OpenClaimExplainer() {}

    /**
     * The goal with a step in the two smallest groups, if the prover finds one. If possible, its first state satisfies the
     * lemmas and all properties.
     */
    public static InvariantSearch.FirstOpenGoal inSmallestGroups(
            ProofObligation open, RoundSystem system, List<GuidedClaim> lemmas, Prover prover, SmallestGroups groups) {
        List<GuidedClaim> believed = Stream.concat(
                        lemmas.stream(), system.claims().stream().filter(ProofGraph::isProperty))
                .toList();
        return of(
                open,
                system,
                round -> believed.stream()
                        .flatMap(it -> it.at(round).stream())
                        .map(GuidedClaim.At::formula)
                        .toList(),
                prover,
                groups.allowed().stream().filter(n -> n >= FEWEST).limit(2).toList());
    }

    /** @param believed what the first state should satisfy besides the invariants, by its round */
    static InvariantSearch.FirstOpenGoal of(
            ProofObligation failed,
            RoundSystem system,
            IntFunction<List<Term>> believed,
            Prover prover,
            List<Integer> groups) {
        boolean isProperty = failed.kind() == ProofObligation.Kind.FOLLOWS;
        RoundSystem asked = isProperty ? asInvariant(system, failed.claim()) : system;
        List<ProofObligation> candidates = Obligations.of(asked).stream()
                .filter(it -> isProperty
                        ? it.kind() == ProofObligation.Kind.KEPT && it.claim().equals(failed.claim())
                        : it.name().equals(failed.name()))
                .toList();
        ComposedObligations phases = new ComposedObligations(asked);
        List<Question> nearBounds = new ArrayList<>();
        // a stronger property that is open too may exclude every step
        for (IntFunction<List<Term>> assumed : List.<IntFunction<List<Term>>>of(believed, round -> List.of())) {
            for (int n : failed.kind() == ProofObligation.Kind.POSSIBLE ? List.<Integer>of() : groups) {
                for (ProofObligation each : candidates) {
                    Optional<ComposedObligation> composed = phases.of(each);
                    Sequent sequent = composed.map(Counterexamples::executable)
                            .orElse(each.alternatives().get(0));
                    List<Labelled> given = new ArrayList<>(sequent.hypotheses());
                    assumed.apply(composed.map(it -> it.phase().round(0).index())
                                    .orElse(each.round()))
                            .forEach(formula -> given.add(new Labelled("believed " + given.size(), formula)));
                    Question question =
                            new Question(each, composed, new Sequent(sequent.name(), given, sequent.goal()), n);
                    // an overflow takes an integer near a bound
                    boolean isAmongSmall = failed.kind() != ProofObligation.Kind.IN_RANGE
                            && LargeConstantSubstitutes.withoutFarBounds(question.sequent())
                                    .isPresent();
                    ModelQuery small = prover.query("illustration").among(n).integers(ModelQuery.Integers.SMALL);
                    SearchResult search = isAmongSmall
                            ? prover.search(question.sequent(), small).last()
                            : prover.refute(question.sequent(), n);
                    if (search instanceof SearchResult.Found found) {
                        return question.answered(failed.claim(), asked, found);
                    }
                    if (isAmongSmall) {
                        nearBounds.add(question);
                    }
                }
            }
        }
        // only a step near a bound may break the goal, as when a counter reaches its limit
        for (Question question : nearBounds) {
            if (prover.refute(question.sequent(), question.n()) instanceof SearchResult.Found found) {
                return question.answered(failed.claim(), asked, found);
            }
        }
        ProofObligation same = Obligations.of(system).stream()
                .filter(it -> it.name().equals(failed.name()))
                .findFirst()
                .orElse(failed);
        return new InvariantSearch.FirstOpenGoal(failed.claim(), system, same, Optional.empty(), Optional.empty());
    }

    private static RoundSystem asInvariant(RoundSystem system, String property) {
        Set<String> others = FoundNames.taken(system);
        others.remove(property);
        return system.withClaims(others)
                .with(system.claims().stream()
                        .filter(it -> it.name().equals(property))
                        .map(it -> new GuidedClaim(
                                it.kind() == GuidedClaim.Kind.PROPERTY
                                        ? GuidedClaim.Kind.INVARIANT
                                        : GuidedClaim.Kind.INVARIANT_SINCE_START,
                                it.name(),
                                it.where(),
                                it.at(),
                                it.guidance()))
                        .toList());
    }
}
