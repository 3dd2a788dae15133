package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Enforced;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundLayout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a chain of good rounds demands of the live processes, if every process hears exactly these.
 *
 * <p>Invariant: the quorums, the live coordinators and the other conditions together imply each {@code when} in its round,
 * and each {@code assume} and {@code enforce} in every round. They also imply that the {@link NeededProcesses} of each
 * {@code when} and of the goal are live, and that timed rounds have their {@link TimedRoundQuorum}. The quorums are read off the formulas, which is not
 * trusted: the prover shows the implication for all n, or else the formulas themselves are the conditions. For
 * LastVoting, {@code n < 2*|{q : ho(coord(phase), q)}|} gives the quorum {@code n < 2*|live|}, and
 * {@code forall p. ho(p, coord(phase))} the live coordinator.
 *
 * @param quorums none of them is known to follow from the others
 * @param coordinators the number of phases whose rotating coordinators must be live; the quorums leave such phases
 * @param others what is neither
 */
record LiveSetRequirements(List<LiveQuorum> quorums, int coordinators, List<Condition> others) {
    /**
     * A conjunct of a condition on heard-of sets or of what the goal needs, about the live processes.
     *
     * @param name that of the whole condition
     * @param round the name of its round
     */
    record Condition(Term formula, String name, String round, Source source) {
        /** Whether it must hold once, and not whenever the round runs. */
        boolean isOfGoodRound() {
            return source != Source.EVERY_ROUND;
        }

        /** Whether it only says that the processes are live which must hear or act. */
        boolean isOfActors() {
            return source == Source.RECEIVERS || source == Source.GOAL;
        }
    }

    /** Where a condition comes from. */
    enum Source {
        /** An {@code assume} or {@code enforce}, or the runtime. */
        EVERY_ROUND,
        /** A {@code when}. */
        GOOD_ROUND,
        /** The processes that must hear in a good round. */
        RECEIVERS,
        /** The processes that must reach the goal. */
        GOAL
    }

    /** The conditions on heard-of sets, as they are stated. In them, {@code phase} is the first phase of the chain. */
    static List<Condition> conditions(RoundSystem system, GoodRoundChain chain) {
        List<Condition> all = new ArrayList<>();
        RoundLayout places = system.places();
        for (int i = 0; i < chain.links().size(); i++) {
            int round = places.inPhases(i);
            Term phase = Terms.add(Vocabulary.phase(), Terms.integer(i / places.perPhase()));
            for (GuidedClaim when : chain.links().get(i).conditions()) {
                Term formula = Clause.withNamedWitnesses(
                        Vocabulary.atPhase(LiveProcessTerms.stated(List.of(when), round), phase));
                String name = system.rounds().get(round).name();
                add(all, formula, when.name(), name, Source.GOOD_ROUND);
                add(all, Terms.and(NeededProcesses.toHear(formula)), when.name(), name, Source.RECEIVERS);
            }
        }
        Var p = Var.fresh("p", Sort.PID);
        for (int round = 0; round < system.rounds().size(); round++) {
            String name = system.rounds().get(round).name();
            for (GuidedClaim assumption : system.assumptions()) {
                add(
                        all,
                        LiveProcessTerms.stated(List.of(assumption), round),
                        assumption.name(),
                        name,
                        Source.EVERY_ROUND);
            }
            if (system.enforced().isPresent()) {
                Enforced enforced = system.enforced().get();
                Term allows = Terms.forAll(p, Terms.implies(LiveProcessTerms.has(p), enforced.allows(p, round)));
                add(all, allows, enforced.name(), name, Source.EVERY_ROUND);
            }
        }
        return all;
    }

    private static void add(List<Condition> all, Term formula, String name, String round, Source source) {
        LiveProcessTerms.conjuncts(LiveProcessTerms.heardByAll(formula))
                .forEach(it -> all.add(new Condition(it, name, round, source)));
    }

    /**
     * What the chain demands.
     *
     * @param runtime what timed rounds need besides
     */
    static LiveSetRequirements of(
            RoundSystem system,
            GoodRoundChain chain,
            List<TimedRoundQuorum> runtime,
            Premises premises,
            Prover prover) {
        List<Condition> conditions = conditions(system, chain);
        Term fixed = Terms.and(conditions.stream()
                .map(Condition::formula)
                .filter(LiveProcessTerms::isStateless)
                .toList());
        LiveGoal goal = new LiveGoal(system, chain, premises, prover);
        conditions.addAll(goal.conditions());

        LiveSetRequirements demands = sorted(givenNamedProcesses(conditions), premises, prover);
        for (TimedRoundQuorum quorum : runtime) {
            if (!follows(LiveProcessTerms.byCount(quorum.isMet()), demands.quorums, List.of(fixed), premises, prover)) {
                demands = demands.with(quorum, premises, prover);
            }
        }
        Term known = Terms.and(fixed, meeting(demands.quorums));
        // a fixed process stays among the conditions, since the others were simplified by it
        return demands.without(
                it -> it.source() == Source.GOAL && !isOfFixedProcess(it.formula()) && goal.isReached(it, known));
    }

    /** Whether it is proved that all live sets which meet this bound meet the requirements. */
    boolean areMetWith(LiveQuorum bound, Premises premises, Prover prover) {
        return Stream.concat(
                        quorums.stream().map(it -> LiveProcessTerms.byCount(it.formula())),
                        others.stream().map(Condition::formula))
                .distinct()
                .allMatch(formula -> follows(formula, List.of(bound), List.of(), premises, prover));
    }

    /** Equivalent conditions: where one says that a fixed process is live, the others take that for granted. */
    private static List<Condition> givenNamedProcesses(List<Condition> conditions) {
        List<Term> named = conditions.stream()
                .map(Condition::formula)
                .filter(LiveSetRequirements::isOfFixedProcess)
                .toList();
        return conditions.stream()
                .map(it -> named.contains(it.formula())
                        ? it
                        : new Condition(granted(it.formula(), named), it.name(), it.round(), it.source()))
                .filter(it -> !it.formula().equals(Literal.TRUE))
                .toList();
    }

    private static boolean isOfFixedProcess(Term formula) {
        return formula instanceof Apply it && it.is(LiveProcessTerms.LIVE) && LiveProcessTerms.isConstant(formula);
    }

    private static Term granted(Term formula, List<Term> facts) {
        return Rewriting.rewrite(formula, part -> facts.contains(part) ? Literal.TRUE : part);
    }

    private LiveSetRequirements with(TimedRoundQuorum runtime, Premises premises, Prover prover) {
        Set<LiveQuorum> all = new LinkedHashSet<>(quorums);
        List<Condition> rest = new ArrayList<>(others);
        LiveQuorum.of(runtime.sufficient())
                .ifPresentOrElse(
                        all::add,
                        () -> rest.add(new Condition(
                                runtime.sufficient(), runtime.assumption(), "round", Source.EVERY_ROUND)));
        return new LiveSetRequirements(strongest(all, premises, prover), coordinators, rest);
    }

    private LiveSetRequirements without(Predicate<Condition> isMet) {
        return new LiveSetRequirements(
                quorums, coordinators, others.stream().filter(isMet.negate()).toList());
    }

    /** Sorts the conditions into quorums, coordinators and others. */
    private static LiveSetRequirements sorted(List<Condition> conditions, Premises premises, Prover prover) {
        Set<Term> coordinators = new LinkedHashSet<>();
        conditions.stream()
                .filter(Condition::isOfGoodRound)
                .forEach(it -> coordinators.addAll(coordinatorsIn(it.formula())));

        Set<LiveQuorum> quorums = new LinkedHashSet<>();
        List<Term> implied = new ArrayList<>();
        List<Condition> others = new ArrayList<>();
        Set<Term> needed = new HashSet<>();
        for (Condition condition : conditions) {
            Term simple = simplified(condition.formula());
            Optional<LiveQuorum> quorum = LiveQuorum.of(simple)
                    // that all are live is what remains where the actors are not understood, and is no bound
                    .filter(it -> !(condition.isOfActors() && it.needsAll()));
            List<Term> led = condition.isOfGoodRound() ? List.copyOf(coordinators) : List.of();
            if (simple.equals(Literal.TRUE) || quorum.isPresent()) {
                quorum.ifPresent(quorums::add);
                implied.add(condition.formula());
                continue;
            }
            List<Term> used =
                    led.stream().filter(coordinatorsIn(simple)::contains).toList();
            List<LiveQuorum> inside = quorumsIn(simplified(granted(simple, used)));
            if (used.contains(condition.formula())
                    || (inside.size() + used.size() > 0
                            && follows(condition.formula(), inside, used, premises, prover))) {
                quorums.addAll(inside);
                needed.addAll(used);
            } else {
                others.add(condition);
            }
        }
        if (needed.size() > 1) {
            quorums.add(LiveQuorum.ofTurns(needed.size()));
        }
        List<LiveQuorum> strongest = strongest(quorums, premises, prover);
        if (strongest.stream().anyMatch(LiveQuorum::needsAll)) {
            others.removeIf(Condition::isOfActors);
        }
        Map<Term, Boolean> isImplied = new HashMap<>();
        others.removeIf(it -> isImplied.computeIfAbsent(
                it.formula(), formula -> follows(formula, strongest, List.of(), premises, prover)));
        return follows(Terms.and(implied), strongest, List.of(), premises, prover)
                ? new LiveSetRequirements(strongest, needed.size(), others)
                : new LiveSetRequirements(List.of(), 0, conditions);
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

    /** That some process is live, and that the live ones meet the quorums. */
    private static Term meeting(List<LiveQuorum> quorums) {
        Var q = Var.fresh("q", Sort.PID);
        Term bounds = Terms.and(quorums.stream().map(LiveQuorum::formula).toList());
        return Terms.and(Terms.exists(q, LiveProcessTerms.has(q)), LiveProcessTerms.byCount(bounds));
    }

    private static boolean follows(
            Term goal, List<LiveQuorum> quorums, List<Term> more, Premises premises, Prover prover) {
        Var q = Var.fresh("q", Sort.PID);
        List<Term> known = new ArrayList<>(more);
        known.add(meeting(quorums));
        if (Rewriting.functions(goal).contains(Vocabulary.ALIVE)) {
            known.add(Terms.forAll(q, Terms.implies(LiveProcessTerms.has(q), Terms.apply(Vocabulary.ALIVE, q))));
        }
        List<Labelled> given = premises.constants();
        given.add(new Labelled("the live processes", Terms.and(known)));
        return goal.equals(Literal.TRUE)
                || prover.glance(new Sequent("tolerance", given, new Labelled("the conditions", goal)))
                        instanceof Outcome.Proved;
    }
}
