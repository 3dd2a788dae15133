package dev.earshot.verifier.liveness;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.Enforced;
import dev.earshot.verifier.transition.GoodRoundChain;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundLayout;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a chain of good rounds demands of the live processes, if every process hears exactly these.
 *
 * <p>Invariant: the quorums, a live coordinator and the other conditions together imply each {@code when} in its round,
 * and each {@code assume} and {@code enforce} in every round. The quorums are read off the formulas, which is not
 * trusted: the prover shows the implication for all n, or else the formulas themselves are the conditions. For
 * LastVoting, {@code n < 2*|{q : ho(coord(phase), q)}|} gives the quorum {@code n < 2*|live|}, and
 * {@code forall p. ho(p, coord(phase))} the live coordinator.
 *
 * @param quorums none of them is known to follow from the others
 * @param needsCoordinator whether the rotating coordinator of one phase must be live
 * @param others what is neither
 */
record LiveSetRequirements(List<LiveQuorum> quorums, boolean needsCoordinator, List<Condition> others) {
    /**
     * A conjunct of a condition on heard-of sets, about the live processes.
     *
     * @param name that of the whole condition
     * @param round the name of its round
     * @param isOfGoodRound whether it must hold once, and not whenever the round runs
     */
    record Condition(Term formula, String name, String round, boolean isOfGoodRound) {}

    /** The conditions before any of them is understood. In them, {@code phase} is the first phase of the chain. */
    static List<Condition> conditions(RoundSystem system, GoodRoundChain chain) {
        List<Condition> all = new ArrayList<>();
        RoundLayout places = system.places();
        for (int i = 0; i < chain.links().size(); i++) {
            int round = places.inPhases(i);
            Term phase = Terms.add(Vocabulary.phase(), Terms.integer(i / places.perPhase()));
            for (GuidedClaim when : chain.links().get(i).conditions()) {
                Term formula = Vocabulary.atPhase(LiveProcessTerms.stated(List.of(when), round), phase);
                add(
                        all,
                        Terms.and(formula, receiversAreLive(formula)),
                        when.name(),
                        system.rounds().get(round).name(),
                        true);
            }
        }
        Var p = Var.fresh("p", Sort.PID);
        for (int round = 0; round < system.rounds().size(); round++) {
            String name = system.rounds().get(round).name();
            for (GuidedClaim assumption : system.assumptions()) {
                add(all, LiveProcessTerms.stated(List.of(assumption), round), assumption.name(), name, false);
            }
            if (system.enforced().isPresent()) {
                Enforced enforced = system.enforced().get();
                Term allows = Terms.forAll(p, Terms.implies(LiveProcessTerms.has(p), enforced.allows(p, round)));
                add(all, allows, enforced.name(), name, false);
            }
        }
        return all;
    }

    /** A good round in which one particular process hears something is of no use if that process has crashed. */
    private static Term receiversAreLive(Term when) {
        Set<Term> live = new LinkedHashSet<>();
        Rewriting.visit(when, part -> {
            if (part instanceof Apply heard
                    && (heard.is(Vocabulary.HEARD) || heard.is(Vocabulary.SAFELY_HEARD))
                    && heard.argument(0).free().isEmpty()) {
                live.add(LiveProcessTerms.has(heard.argument(0)));
            }
        });
        return Terms.and(List.copyOf(live));
    }

    private static void add(List<Condition> all, Term formula, String name, String round, boolean isOfGoodRound) {
        LiveProcessTerms.conjuncts(LiveProcessTerms.heardByAll(formula))
                .forEach(it -> all.add(new Condition(it, name, round, isOfGoodRound)));
    }

    /** Sorts the conditions into quorums, a coordinator and others. */
    static LiveSetRequirements of(List<Condition> conditions, Premises premises, Prover prover) {
        Set<Term> coordinators = new LinkedHashSet<>();
        conditions.stream()
                .filter(Condition::isOfGoodRound)
                .forEach(it -> coordinators.addAll(coordinatorsIn(it.formula())));
        // the runtime gives each coordinator a turn, but two in a row need never be live
        List<Term> leader = coordinators.size() == 1 ? List.copyOf(coordinators) : List.of();

        Set<LiveQuorum> quorums = new LinkedHashSet<>();
        List<Term> implied = new ArrayList<>();
        List<Condition> others = new ArrayList<>();
        boolean needsCoordinator = false;
        for (Condition condition : conditions) {
            Term simple = simplified(condition.formula());
            Optional<LiveQuorum> quorum = LiveQuorum.of(simple);
            List<Term> led = condition.isOfGoodRound() ? leader : List.of();
            if (simple.equals(Literal.TRUE) || quorum.isPresent()) {
                quorum.ifPresent(quorums::add);
                implied.add(condition.formula());
                continue;
            }
            List<LiveQuorum> inside = quorumsIn(simple);
            List<Term> used =
                    led.stream().filter(coordinatorsIn(simple)::contains).toList();
            if (used.contains(condition.formula())
                    || (inside.size() + used.size() > 0
                            && follows(condition.formula(), inside, used, premises, prover))) {
                quorums.addAll(inside);
                needsCoordinator |= !used.isEmpty();
            } else {
                others.add(condition);
            }
        }
        List<LiveQuorum> strongest = strongest(quorums, premises, prover);
        Map<Term, Boolean> isImplied = new HashMap<>();
        others.removeIf(it -> isImplied.computeIfAbsent(
                it.formula(), formula -> follows(formula, strongest, List.of(), premises, prover)));
        return follows(Terms.and(implied), strongest, List.of(), premises, prover)
                ? new LiveSetRequirements(strongest, needsCoordinator, others)
                : new LiveSetRequirements(List.of(), false, conditions);
    }

    /** A guess at what the formula asks: those that have always been heard are taken to be the live ones. */
    private static Term simplified(Term formula) {
        return LiveProcessTerms.bySize(Rewriting.rename(formula, Map.of(Vocabulary.ALIVE, LiveProcessTerms.LIVE)));
    }

    private static List<Term> coordinatorsIn(Term formula) {
        List<Term> found = new ArrayList<>();
        Rewriting.visit(formula, part -> {
            if (LiveProcessTerms.isOfRotatingCoordinator(part)) {
                found.add(part);
            }
        });
        return found;
    }

    /** The bounds that may suffice for the formula. They need not be necessary, so none may rule out all crashes. */
    private static List<LiveQuorum> quorumsIn(Term formula) {
        List<LiveQuorum> found = new ArrayList<>();
        Rewriting.visit(
                formula,
                part -> LiveQuorum.of(part).filter(it -> !it.needsAll()).ifPresent(found::add));
        return found;
    }

    private static List<LiveQuorum> strongest(Set<LiveQuorum> all, Premises premises, Prover prover) {
        List<LiveQuorum> kept = new ArrayList<>(all);
        kept.removeIf(LiveQuorum::isTrivial);
        for (LiveQuorum quorum : List.copyOf(kept)) {
            List<LiveQuorum> rest =
                    kept.stream().filter(it -> !it.equals(quorum)).toList();
            if (!rest.isEmpty()
                    && follows(LiveProcessTerms.byCount(quorum.formula()), rest, List.of(), premises, prover)) {
                kept.remove(quorum);
            }
        }
        return kept;
    }

    private static boolean follows(
            Term goal, List<LiveQuorum> quorums, List<Term> more, Premises premises, Prover prover) {
        Var q = Var.fresh("q", Sort.PID);
        List<Term> known = new ArrayList<>(more);
        known.add(Terms.exists(q, LiveProcessTerms.has(q)));
        quorums.forEach(quorum -> known.add(quorum.formula()));
        if (Rewriting.functions(goal).contains(Vocabulary.ALIVE)) {
            known.add(Terms.forAll(q, Terms.implies(LiveProcessTerms.has(q), Terms.apply(Vocabulary.ALIVE, q))));
        }
        List<Labelled> given = premises.constants();
        given.add(new Labelled("the live processes", LiveProcessTerms.byCount(Terms.and(known))));
        return goal.equals(Literal.TRUE)
                || prover.glance(new Sequent("tolerance", given, new Labelled("the conditions", goal)))
                        instanceof Outcome.Proved;
    }
}
