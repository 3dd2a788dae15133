package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Selects the guesses that close open obligations and are proved to be invariants. Every proof gets only short attempts. */
final class InvariantGuessSelector {
    private final RoundSystem system;
    private final Prover prover;
    private final Set<String> stated;
    private final Map<String, ProofObligation> operations = new HashMap<>();
    private final Map<Sequent, Boolean> tried = new HashMap<>();
    private final Map<Sequent, Boolean> triedLonger = new HashMap<>();

    InvariantGuessSelector(RoundSystem system, Prover prover) {
        this.system = system;
        this.prover = prover;
        Obligations.ofOperations(system).forEach(each -> operations.put(each.name(), each));
        this.stated = system.claims().stream().map(GuidedClaim::name).collect(Collectors.toSet());
    }

    /** Those that are not proved without more invariants, as obligations of this system. */
    List<OperationObligation> open(List<OperationObligation> needs) {
        return needs.stream()
                .map(need -> new OperationObligation(
                        Objects.requireNonNull(operations.get(need.obligation().name())), need.functions()))
                .filter(need -> !closes(List.of(), need.obligation()))
                .toList();
    }

    /** Whether the obligation is proved if these guesses are true. */
    private boolean closes(List<InvariantGuess> guesses, ProofObligation obligation) {
        Sequent sequent = obligation.alternatives().get(0);
        List<Labelled> all = new ArrayList<>(sequent.hypotheses());
        int round = obligation.round();
        boolean isStep = Rewriting.functions(sequent.goal().formula()).stream()
                .anyMatch(function -> function.role() == Role.STATE_PRIMED);
        for (InvariantGuess guess : guesses) {
            all.add(new Labelled(guess.id(), InvariantGuesser.formula(guess.cell(), List.of(guess), round)));
            if (isStep) {
                Term next = InvariantGuesser.formula(
                        guess.cell(), List.of(guess), system.places().place(round + 1));
                all.add(new Labelled(guess.id() + ", after", system.after(round, next)));
            }
        }
        // invariants about quorums can use up a glance, and are rarely needed here
        List<Labelled> simple = all.stream()
                .filter(each -> !stated.contains(each.label()) || isSimple(each.formula()))
                .toList();
        return isProved(new Sequent(sequent.name(), simple, sequent.goal()))
                || isProved(new Sequent(sequent.name(), all, sequent.goal()));
    }

    private static boolean isSimple(Term formula) {
        Predicate<Term> isHard = part -> (part instanceof Bind bind && !bind.is(Binder.FOR_ALL))
                || (part instanceof Apply not && not.is(Operator.NOT) && not.argument(0) instanceof Bind);
        return !Rewriting.contains(formula, isHard);
    }

    private boolean isProved(Sequent sequent) {
        return tried.computeIfAbsent(sequent, it -> prover.glance(it) instanceof Outcome.Proved);
    }

    /** Few guesses that are inductive together, and close those obligations that any can; in the given order. */
    List<InvariantGuess> among(List<InvariantGuess> guesses, List<OperationObligation> open) {
        List<InvariantGuess> left = new ArrayList<>(guesses);
        while (true) {
            List<InvariantGuess> needed = needed(left, open);
            if (needed.isEmpty() || !left.removeAll(unproved(needed))) {
                return needed;
            }
        }
    }

    private List<InvariantGuess> needed(List<InvariantGuess> guesses, List<OperationObligation> open) {
        Set<String> ids = new HashSet<>();
        for (OperationObligation need : open) {
            List<InvariantGuess> enough = new ArrayList<>(guesses);
            enough.removeIf(guess -> !need.functions().contains(guess.cell().function()));
            if (enough.isEmpty() || !closes(enough, need.obligation())) {
                continue;
            }
            // those that bring others with them are the first to be tried without
            enough.sort(Comparator.comparing(guess -> Set.of(guess.id()).containsAll(guess.needs())));
            for (InvariantGuess guess : List.copyOf(enough)) {
                List<InvariantGuess> others =
                        enough.stream().filter(it -> !it.equals(guess)).toList();
                if (!ids.contains(guess.id()) && closes(others, need.obligation())) {
                    enough.remove(guess);
                }
            }
            enough.forEach(guess -> ids.add(guess.id()));
        }
        for (int known = 0; known < ids.size(); ) {
            known = ids.size();
            guesses.stream()
                    .filter(guess -> ids.contains(guess.id()))
                    .toList()
                    .forEach(guess -> ids.addAll(guess.needs()));
        }
        return guesses.stream().filter(guess -> ids.contains(guess.id())).toList();
    }

    /** The guesses whose invariants have an obligation that is not proved, given all of them. */
    Set<InvariantGuess> unproved(List<InvariantGuess> guesses) {
        Map<GuidedClaim, List<InvariantGuess>> claims = InvariantGuesser.stated(system, guesses);
        List<ProofObligation> obligations = Obligations.of(system.withFound(List.copyOf(claims.keySet())));
        Set<InvariantGuess> unproved = new LinkedHashSet<>();
        claims.forEach((claim, own) -> {
            if (!obligations.stream()
                    .filter(each -> each.claim().equals(claim.name()))
                    .map(each -> each.alternatives().get(0))
                    .allMatch(each -> isProved(each) || isProvedSoon(each))) {
                unproved.addAll(own);
            }
        });
        return unproved;
    }

    /** A glance can miss a bound that holds on every branch. A false guess ends at its counterexample in a small group. */
    private boolean isProvedSoon(Sequent sequent) {
        return triedLonger.computeIfAbsent(
                sequent,
                it -> prover.prove(prover.searched(List.of(it), 1).get(0), Prover.Patience.GLANCE)
                        instanceof Outcome.Proved);
    }
}
