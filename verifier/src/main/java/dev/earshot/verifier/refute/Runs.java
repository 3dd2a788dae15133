package dev.earshot.verifier.refute;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.reduction.MailboxAxioms;
import dev.earshot.verifier.prove.reduction.Unrolling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs from the initial states, as sequents whose counterexamples are runs that break a claim after some rounds. In
 * these runs every operation is defined, as it is in those that do not end by an exception.
 */
public final class Runs {
    private final RoundSystem system;
    private final Premises premises;

    /** Runs of the system. */
    public Runs(RoundSystem system) {
        this.system = system;
        this.premises = new Premises(system);
    }

    /**
     * The sequent whose counterexamples are the runs of this many rounds at whose end the claim is false (or true, for
     * a reachability claim). Empty if the claim does not apply at that moment.
     */
    public Optional<Sequent> breaking(GuidedClaim claim, int rounds) {
        return breaking(List.of(claim), rounds);
    }

    /** The same for any of several claims, which are all about steps or all about states. */
    public Optional<Sequent> breaking(List<GuidedClaim> claims, int rounds) {
        boolean step = claims.get(0).kind() == GuidedClaim.Kind.STEP;
        if (step && rounds == 0) {
            return Optional.empty();
        }
        int moment = step ? rounds - 1 : rounds;
        List<Term> goals = new ArrayList<>();
        for (GuidedClaim claim : claims) {
            claim.at(system.places().place(moment)).ifPresent(at -> {
                boolean reached = claim.kind() == GuidedClaim.Kind.REACHABLE;
                goals.add(Terms.implies(
                        Definedness.faithful(at.defined()), reached ? Terms.not(at.formula()) : at.formula()));
            });
        }
        String names = claims.stream().map(GuidedClaim::name).collect(Collectors.joining(", "));
        return goals.isEmpty()
                ? Optional.empty()
                : Optional.of(new Unrolling(initial(), steps(rounds))
                        .claiming(
                                names + " after " + rounds + " rounds",
                                new Labelled(names, Terms.and(goals)),
                                phase(moment),
                                moment));
    }

    /**
     * The sequent about runs of this many rounds, restricted to those in which {@code any} and {@code maxBy} take the
     * first of the eligible senders, as the code does. Proofs leave that choice open.
     */
    public Sequent choosingAsCode(Sequent runs, int rounds) {
        List<Unrolling.Step> choices = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            RoundRelation relation = system.rounds().get(system.places().place(round));
            choices.add(new Unrolling.Step(relation.name(), choicesOfCode(relation), phase(round)));
        }
        List<Labelled> hypotheses = new ArrayList<>(runs.hypotheses());
        hypotheses.addAll(new Unrolling(List.of(), choices)
                .claiming(runs.name(), new Labelled("none", Terms.and()), Map.of())
                .hypotheses());
        return new Sequent(runs.name(), hypotheses, runs.goal());
    }

    /** That each {@code any} and {@code maxBy} of the round takes the sender that the code takes, where that is known. */
    static List<Labelled> choicesOfCode(RoundRelation relation) {
        return relation.operators().stream()
                .filter(MailboxOperator::isChoice)
                .filter(it -> Tie.of(it) != Tie.UNKNOWN)
                .map(Runs::takesFirst)
                .toList();
    }

    private static Labelled takesFirst(MailboxOperator choice) {
        Var sender = choice.sender();
        Term isEligible = choice.kind() == MailboxOperator.Kind.ANY
                ? choice.key()
                : Terms.eq(choice.key(), Rewriting.substitute(choice.key(), sender, choice.result()));
        Term taken = Terms.apply(Function.POSITION, choice.result());
        Term other = Terms.apply(Function.POSITION, sender);
        Term isNoEarlier = Tie.of(choice) == Tie.FIRST ? Terms.le(taken, other) : Terms.le(other, taken);
        return new Labelled(
                choice.function().name() + " takes the first",
                Terms.forAll(
                        choice.receivers(),
                        Terms.forAll(sender, Terms.implies(Terms.and(choice.member(), isEligible), isNoEarlier))));
    }

    /**
     * The sequent whose counterexamples are the runs of this many rounds after which the state is one from which the
     * good rounds start. Empty if no phase starts there, or if they start from any state.
     */
    public Optional<Sequent> starting(GoodRoundChain chain, int rounds) {
        return !system.places().startsPhase(rounds)
                ? Optional.empty()
                : chain.start()
                        .flatMap(start -> start.at(system.places().opening())
                                .map(at -> new Labelled(start.name(), Terms.not(at.formula()))))
                        .map(goal -> new Unrolling(initial(), steps(rounds))
                                .claiming(goal.label() + " after " + rounds + " rounds", goal, phase(rounds), rounds));
    }

    /**
     * The sequent whose counterexamples are the runs of this many rounds whose next round satisfies the enforced
     * condition, though its heard-of sets do not satisfy the assumption. Empty if nothing is enforced, or nothing
     * assumed there.
     */
    public Optional<Sequent> unenforced(GuidedClaim assumption, int rounds) {
        int index = system.places().place(rounds);
        return system.enforced()
                .flatMap(enforced -> assumption.at(index).map(at -> {
                    List<Term> known = new ArrayList<>(List.of(enforced.formula(index)));
                    premises.unenforceable(index).forEach(each -> known.add(each.formula()));
                    Term goal = Terms.implies(Terms.and(known), at.formula());
                    return new Unrolling(initial(), steps(rounds))
                            .claiming(
                                    enforced.name() + " in round " + rounds,
                                    new Labelled(assumption.name(), goal),
                                    phase(rounds),
                                    rounds);
                }));
    }

    /**
     * The sequent whose counterexamples are the runs of this many rounds in the last of which an operation is not
     * defined; without rounds, one of {@code init}. Empty if there is no such operation.
     */
    public Optional<Sequent> undefined(int rounds) {
        int last = rounds - 1;
        if (rounds == 0) {
            return undefinedInit();
        }
        List<Definedness> all = system.rounds().get(system.places().place(last)).defined();
        List<Term> throwing = all.stream()
                .filter(each -> !each.isInRange())
                .map(Definedness::closed)
                .toList();
        Term goal = Terms.implies(inRange(all), Terms.and(throwing));
        return throwing.isEmpty()
                ? Optional.empty()
                : Optional.of(new Unrolling(initial(), steps(rounds, last))
                        .claiming("defined in round " + last, new Labelled("defined", goal), phase(last), last));
    }

    /** The sequent whose counterexamples are the inputs for which {@code init} throws. Empty if it cannot. */
    private Optional<Sequent> undefinedInit() {
        List<Definedness> all = system.initial().defined();
        List<Term> throwing = all.stream()
                .filter(each -> !each.isInRange())
                .map(Definedness::closed)
                .toList();
        Labelled goal = new Labelled("defined", Terms.implies(inRange(all), Terms.and(throwing)));
        return throwing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Unrolling(premises.constants(), List.of()).claiming("init is defined", goal, phase(0), 0));
    }

    /**
     * The sequent whose counterexamples are the runs of this many rounds after which {@code send} or {@code output} is
     * not defined, whether or not the assumptions allow another round. Empty if these have no such operation.
     */
    public Optional<Sequent> undefinedBeforeHearing(int rounds) {
        RoundRelation next = system.rounds().get(system.places().place(rounds));
        List<Definedness> all =
                next.defined().stream().filter(next::isBeforeHearing).toList();
        List<Term> throwing = all.stream()
                .filter(each -> !each.isInRange())
                .map(Definedness::closed)
                .toList();
        List<Term> given = new ArrayList<>(List.of(inRange(all)));
        next.operatorsOfSend().forEach(it -> MailboxAxioms.of(it).forEach(axiom -> given.add(axiom.formula())));
        Labelled goal = new Labelled("defined", Terms.implies(Terms.and(given), Terms.and(throwing)));
        return throwing.isEmpty() || system.assumptions().isEmpty()
                ? Optional.empty()
                : Optional.of(new Unrolling(initial(), steps(rounds))
                        .claiming("defined before round " + rounds, goal, phase(rounds), rounds));
    }

    /** The condition that no integer overflows; after an overflow the code has a different value. */
    private static Term inRange(List<Definedness> defined) {
        return Terms.and(defined.stream()
                .filter(Definedness::isInRange)
                .map(Definedness::closed)
                .toList());
    }

    private Map<Function, Term> phase(int round) {
        return Map.of(Vocabulary.PHASE, Terms.integer(system.places().phase(round)));
    }

    private List<Labelled> initial() {
        Var p = Var.fresh("p", Sort.PID);
        List<Labelled> initial = new ArrayList<>(premises.constraints());
        initial.add(new Labelled("the first phase", Terms.eq(Vocabulary.phase(), Terms.integer(0))));
        initial.add(new Labelled("init", system.initial().formula(Tense.NOW)));
        initial.addAll(premises.given());
        for (Definedness each : system.initial().defined()) {
            initial.add(new Labelled(each.what(), each.closed()));
        }
        initial.add(new Labelled("all are alive", Terms.forAll(p, Terms.apply(Vocabulary.ALIVE, p))));
        return initial;
    }

    private List<Unrolling.Step> steps(int rounds) {
        return steps(rounds, rounds);
    }

    /** So many rounds, of which the first ones are known to be defined. */
    private List<Unrolling.Step> steps(int rounds, int knownDefined) {
        List<Unrolling.Step> steps = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            int index = system.places().place(round);
            List<Labelled> relation = premises.environment(index);
            relation.add(premises.relationOf(index));
            relation.add(new Labelled(
                    "who stays alive", Vocabulary.aliveStep(system.rounds().get(index))));
            if (round < knownDefined) {
                for (Definedness each : system.rounds().get(index).defined()) {
                    relation.add(new Labelled(each.what(), each.closed()));
                }
            }
            steps.add(new Unrolling.Step(system.rounds().get(index).name(), relation, phase(round)));
        }
        return steps;
    }

    /** The schedule of a run found as a counterexample of {@link #breaking}. */
    public Schedule schedule(Class<? extends RoundProcess<?, ?>> type, Structure run, int rounds) {
        StructureReader initially = new StructureReader(system, at(run, 0));
        Map<String, Integer> parameters = new LinkedHashMap<>();
        system.parameters().forEach(it -> parameters.put(Vocabulary.fieldOf(it), initially.parameter(it)));
        List<HeardOfSets> heard = new ArrayList<>();
        List<RecordedCoins.Toss> coins = new ArrayList<>(initially.initialCoins());
        for (int round = 0; round < rounds; round++) {
            StructureReader then = new StructureReader(system, at(run, round));
            RoundRelation relation = system.rounds().get(system.places().place(round));
            heard.add(then.heardOf(relation));
            coins.addAll(then.coins(relation, round));
        }
        List<Pid> coordinators = initially.coordinators(system.places().phase(rounds) + 1);
        return new Schedule(type.getName(), parameters, initially.inputs(), coordinators, coins, heard);
    }

    /** Why {@link #schedule} lacks a coordinator of the run; empty if it has all. */
    public Optional<String> unscheduled(Structure run) {
        return new StructureReader(system, run).unscheduled();
    }

    /** The structure of a run as it is at one moment, under the names that the system uses. */
    private Structure at(Structure run, int moment) {
        Structure.Builder builder = run.toBuilder();
        List<Function> functions = new ArrayList<>(system.functions());
        functions.add(Vocabulary.HEARD);
        functions.add(Vocabulary.ALIVE);
        system.initial().input().ifPresent(input -> functions.addAll(input.functions()));
        system.initial().coins().forEach(coin -> functions.add(coin.function()));
        for (RoundRelation relation : system.rounds()) {
            relation.arrival().ifPresent(it -> functions.addAll(it.layout().functions()));
            relation.coins().forEach(coin -> functions.add(coin.function()));
            relation.coins().forEach(coin -> functions.addAll(Rewriting.functions(coin.when())));
            relation.operators().forEach(operator -> functions.add(operator.function()));
        }
        for (Function function : functions) {
            Function then = Unrolling.at(function, moment);
            if (then != function) {
                run.table(then).forEach((arguments, value) -> builder.set(function, arguments, value));
            }
        }
        builder.set(Vocabulary.PHASE, new Value.Int(system.places().phase(moment)));
        return builder.build();
    }
}
