package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.liveness.LiveSetRequirements.Condition;
import dev.earshot.verifier.pipeline.liveness.LiveSetRequirements.Source;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What it takes for the live processes to be the ones that reach the goal of a chain.
 *
 * <p>Nobody hears a crashed process, so the live ones run just as they would if it went on listening. That is a
 * lock-step run, which reaches the goal. So only the goal can rest on steps that never happened, and the claims of the
 * rounds before it need no check.
 */
final class LiveGoal {
    private final RoundSystem system;
    private final Premises premises;
    private final Prover prover;
    private final GoodRoundChain chain;
    /** The index of the last good round, and its place. */
    private final int last;

    private final int round;
    private final GuidedClaim goal;

    LiveGoal(RoundSystem system, GoodRoundChain chain, Premises premises, Prover prover) {
        this.system = system;
        this.premises = premises;
        this.prover = prover;
        this.chain = chain;
        this.last = chain.links().size() - 1;
        this.round = system.places().inPhases(last);
        this.goal = chain.links().get(last).reached();
    }

    /** Conditions on the state after the last good round. In them, {@code phase} is the first phase of the chain. */
    List<Condition> conditions() {
        String name = system.rounds().get(round).name();
        return NeededProcesses.toAct(Clause.withNamedWitnesses(formula()), changing(), this::isFalseAtStart).stream()
                .flatMap(need -> LiveProcessTerms.conjuncts(later(need, phaseOf(last + 1))).stream())
                .map(need -> new Condition(need, goal.name(), name, Source.GOAL))
                .toList();
    }

    /**
     * Whether the good rounds are proved to bring one of these conditions about.
     *
     * @param known what holds of the live processes in the first phase of the chain
     */
    boolean isReached(Condition condition, Term known) {
        return isReachedByLast(condition, known) || (last > 0 && isReachedByAll(condition, known));
    }

    private boolean isReachedByAll(Condition condition, Term known) {
        return prover.glance(byAll(condition, known)) instanceof Outcome.Proved;
    }

    /** That the good rounds together bring the condition about, if every process hears the live ones in each. */
    Sequent byAll(Condition condition, Term known) {
        ComposedPhase phase = ComposedPhase.of(system);
        List<Labelled> given = new ArrayList<>(phase.goodRounds(chain, last + 1));
        given.add(new Labelled("the goal", phase.at(last, system.after(round, formula()))));
        given.add(new Labelled("the live processes", known));
        Term needed = system.after(round, later(condition.formula(), -phaseOf(last + 1)));
        Sequent whole = phase.sequent(
                "the live reach " + goal.name(),
                last + 1,
                given,
                new Labelled(goal.name(), LiveProcessTerms.at(phase, last, needed)));
        List<Labelled> amongLive = whole.hypotheses().stream()
                .map(it -> new Labelled(it.label(), LiveProcessTerms.heardByAll(it.formula())))
                .toList();
        return new Sequent(whole.name(), amongLive, whole.goal());
    }

    private boolean isReachedByLast(Condition condition, Term known) {
        GoodRoundChain.Link link = chain.links().get(last);
        List<GuidedClaim> before = new ArrayList<>(link.conditions());
        before.addAll(
                last == 0
                        ? chain.start().stream().toList()
                        : List.of(chain.links().get(last - 1).reached()));
        List<Labelled> given = new ArrayList<>(premises.stepping(round));
        given.add(new Labelled("the last good round", LiveProcessTerms.stated(before, round)));
        given.add(new Labelled("the goal", system.after(round, formula())));
        given.add(new Labelled("the live processes", later(known, -phaseOf(last))));
        given.replaceAll(it -> new Labelled(it.label(), LiveProcessTerms.heardByAll(it.formula())));
        return proves(given, system.after(round, later(condition.formula(), -phaseOf(last + 1))));
    }

    private Term formula() {
        return LiveProcessTerms.stated(List.of(goal), system.places().place(round + 1));
    }

    private Set<Function> changing() {
        return system.rounds().stream()
                .flatMap(relation -> relation.updates().stream())
                .filter(it -> !it.value().equals(Terms.apply(it.function(), List.<Term>copyOf(it.arguments()))))
                .map(Layout.Update::function)
                .collect(Collectors.toSet());
    }

    private boolean isFalseAtStart(Term formula) {
        return proves(
                premises.constants(), system.initially(Terms.forAll(List.copyOf(formula.free()), Terms.not(formula))));
    }

    private boolean proves(List<Labelled> given, Term claim) {
        return prover.glance(premises.sequent("the live reach " + goal.name(), given, goal.name(), claim))
                instanceof Outcome.Proved;
    }

    private int phaseOf(int link) {
        return link / system.places().perPhase();
    }

    private static Term later(Term term, int phases) {
        return Vocabulary.atPhase(term, Terms.add(Vocabulary.phase(), Terms.integer(phases)));
    }
}
