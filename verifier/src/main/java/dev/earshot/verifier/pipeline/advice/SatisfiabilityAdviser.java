package dev.earshot.verifier.pipeline.advice;

import static dev.earshot.verifier.pipeline.advice.AdviceFormatting.quoted;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.advice.ClaimAdvice.SuggestedStep;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.verdict.Diagnosis;
import dev.earshot.verifier.verdict.Diagnosis.Cause;
import dev.earshot.verifier.verdict.Example;
import java.util.List;
import java.util.Optional;

/** Advises on what must be satisfiable and is not shown to be: heard-of sets, premises, and states to be reached. */
final class SatisfiabilityAdviser {
    private final RoundSystem system;
    private final AdviceChecker trials;

    SatisfiabilityAdviser(RoundSystem system, AdviceChecker trials) {
        this.system = system;
        this.trials = trials;
    }

    private Example example(Structure state, String what, int round) {
        return new SolverModelView(system, state).example(Example.Source.OPEN_CASE, what, round);
    }

    /** For an assumption, or the conditions of a good round, that small groups can satisfy. */
    ClaimAdvice ofHeardOf(OpenObligation open) {
        List<Labelled> all = open.obligation().consistent();
        int round = open.obligation().round();
        Optional<ClaimAdvice> wrong = wrongSets(open);
        if (wrong.isPresent()) {
            return wrong.get();
        }
        if (speaksOfAlive(all.subList(all.size() - 1, all.size())) && !speaksOfAlive(all.subList(0, all.size() - 1))) {
            return new SuggestedStep(
                            "it depends on who is alive, and no invariant mentions that",
                            "state how many may have crashed, as an invariant such as"
                                    + " g -> g.forAll(p -> g.count(q -> !g.alive(q)) <= p.f)")
                    .of(
                            Cause.CLAIM,
                            trials.counterexample(open.sequent())
                                    .or(() -> trials.state(all))
                                    .map(state -> example(state, "a state that satisfies the invariants", round)));
        }
        return new SuggestedStep(
                        "it is possible in small groups, but the prover guessed no heard-of sets for all n",
                        "give heard-of sets that satisfy it for every n: " + open.proof()
                                + ".heardOf((g, p, q) -> …), true where p hears of q")
                .of(
                        Cause.PROVER,
                        trials.state(all).map(state -> example(state, "heard-of sets that satisfy it", round)));
    }

    private static boolean speaksOfAlive(List<Labelled> formulas) {
        return formulas.stream()
                .anyMatch(each -> Rewriting.functions(each.formula()).contains(Vocabulary.ALIVE));
    }

    /** The author's sets are tried for ever larger groups; the last alternative of theirs asks least. */
    private Optional<ClaimAdvice> wrongSets(OpenObligation open) {
        Optional<Sequent> given = open.obligation().alternatives().stream()
                .filter(sequent -> sequent.goal().label().startsWith(Obligations.GIVEN_SETS))
                .reduce((earlier, later) -> later);
        return given.flatMap(trials::counterexample)
                .map(state -> new SuggestedStep(
                                "the heard-of sets of heardOf(…) do not show "
                                        + open.obligation().words(),
                                "correct them for this state; they must satisfy all assumptions of the round together")
                        .of(
                                Cause.CLAIM,
                                Optional.of(example(
                                        state,
                                        "a state in which the given heard-of sets fail",
                                        open.obligation().round()))));
    }

    /** For an obligation whose premises no small group was found to satisfy. */
    ClaimAdvice ofPremises(OpenObligation open) {
        List<Labelled> all = open.asked().consistent();
        String evidence = "no small group satisfies the premises, so they may contradict each other";
        for (int i = all.size() - 1; i >= 0 && trials.hasBudget(); i--) {
            Labelled premise = all.get(i);
            boolean isStated = system.stated().contains(premise.label())
                    || (open.kind() == ProofObligation.Kind.POSSIBLE && i == all.size() - 1);
            Optional<Structure> state = isStated
                    ? trials.state(
                            all.stream().filter(each -> !each.equals(premise)).toList())
                    : Optional.empty();
            if (state.isPresent()) {
                String name = quoted(premise.label());
                return new SuggestedStep(evidence, "weaken " + name + ": all other premises can hold together")
                        .of(
                                Cause.CLAIM,
                                Optional.of(example(
                                        open.view(state.get(), 0).structure(),
                                        "a state that satisfies all premises but " + name,
                                        open.round(0).index())));
            }
        }
        return new SuggestedStep(
                        evidence, "weaken the constraints until they allow a group of at most 7 with small integers")
                .of(Cause.CLAIM, Optional.empty());
    }

    /** For a reachable claim, or the start of a termination, that no run was found to reach. */
    ClaimAdvice ofUnreached(GuidedClaim claim) {
        Premises premises = new Premises(system);
        Optional<Example> wanted = claim.at().stream()
                .flatMap(at -> trials
                        .state(OpenObligation.both(
                                premises.at(at.round()), List.of(new Labelled(claim.name(), at.formula()))))
                        .map(state -> example(
                                state,
                                "a state that satisfies it and the invariants, but is not known to be reachable",
                                at.round()))
                        .stream())
                .findFirst();
        Optional<Example> shown = wanted.or(() -> trials.state(premises.at(0))
                .map(state -> example(state, "a state that satisfies the invariants, and not the claim", 0)));
        if (isNeverReached(claim)) {
            return new SuggestedStep(
                            Diagnosis.unreachable(),
                            "look for the guard, the premise or the missing round that rules out "
                                    + quoted(claim.name()) + ", or change that claim")
                    .of(Cause.CLAIM, shown);
        }
        return new SuggestedStep(
                        "it is not shown to be unreachable, and runs were searched only up to a size and a length",
                        "search longer runs, with earshot sample --length 1000")
                .of(Cause.PROVER, shown);
    }

    /** Whether the negation is inductive together with the invariants. */
    boolean isNeverReached(GuidedClaim claim) {
        String name = "never " + claim.name();
        if (system.stated().contains(name)) {
            return false;
        }
        List<GuidedClaim.At> negated = claim.at().stream()
                .map(at -> new GuidedClaim.At(at.round(), Terms.not(at.formula()), List.of()))
                .toList();
        GuidedClaim never = new GuidedClaim(GuidedClaim.Kind.INVARIANT, name, claim.where(), negated);
        List<Sequent> asked = Obligations.of(system.with(List.of(never))).stream()
                .filter(each -> each.claim().equals(name))
                .map(each -> each.alternatives().get(0))
                .toList();
        return asked.stream().allMatch(trials::holds) && asked.stream().allMatch(trials::proves);
    }
}
