package dev.earshot.verifier.prove.obligation.results;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.Kind;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.ComposedObligations;
import dev.earshot.verifier.prove.obligation.Premises;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Proves further facts about the lock-step runs from the claims that are proved, directly or by induction. */
final class Corollaries {
    private final RoundSystem system;
    private final OutputReading output;
    private final Predicate<String> isProved;
    private final ResultProofs.Solver solver;
    private final Premises premises;
    private final ComposedObligations composed;

    Corollaries(RoundSystem system, OutputReading output, Predicate<String> isProved, ResultProofs.Solver solver) {
        this.system = system;
        this.output = output;
        this.isProved = isProved;
        this.solver = solver;
        this.premises = new Premises(system);
        this.composed = new ComposedObligations(system);
    }

    /** Whether the goal holds at the start of this round wherever the given formulas do. */
    boolean holdsAt(int round, List<Labelled> given, Labelled goal) {
        return follows(round, premises.at(round), given, goal);
    }

    /** The same for formulas about both ends of the round. */
    boolean holdsAcross(int round, List<Labelled> given, Labelled goal) {
        List<Labelled> known = new ArrayList<>(premises.stepping(round));
        known.addAll(output.stated(round, isProved, Kind.STEP));
        Stream<GuidedClaim> proved = system.claims().stream().filter(it -> isProved.test(it.name()));
        Stream.concat(system.presence().stream(), proved)
                .filter(claim -> claim.kind() != Kind.STEP && claim.kind() != Kind.REACHABLE)
                .forEach(claim -> premises.atEnd(claim, round).ifPresent(known::add));
        return follows(round, known, given, goal);
    }

    private boolean follows(int round, List<Labelled> known, List<Labelled> given, Labelled goal) {
        List<Labelled> all = new ArrayList<>(known);
        all.addAll(given);
        all.addAll(output.stated(round, isProved, Kind.PROPERTY, Kind.PROPERTY_SINCE_START));
        Sequent single = premises.sequent(goal.label(), all, goal.label(), goal.formula());
        return solver.proves(single)
                || composed.withEarlierRounds(round, single)
                        .filter(solver::proves)
                        .isPresent();
    }

    /**
     * Whether induction shows that a lemma holds in every state of every run.
     *
     * @param lemma by the place of a round, what it says at the start of that round
     */
    boolean isInvariant(String name, List<Term> lemma) {
        return lemma.stream().allMatch(this::isOfState)
                && solver.provesAtOnce(
                        premises.sequent(name, premises.constants(), name, system.initially(lemma.get(0))))
                && IntStream.range(0, lemma.size())
                        .allMatch(round -> holdsAcross(
                                round, List.of(new Labelled(name, lemma.get(round))), atEnd(name, lemma, round)));
    }

    /** What such a lemma says at the end of this round. */
    Labelled atEnd(String name, List<Term> lemma, int round) {
        return new Labelled(
                name + ", after", system.after(round, lemma.get(system.places().place(round + 1))));
    }

    /** The sets of told processes are arbitrary, and the same throughout an induction, as parameters are. */
    private boolean isOfState(Term formula) {
        return Rewriting.functions(formula).stream()
                .allMatch(function -> system.isOfState(function) || ToldView.TOLD_SETS.contains(function));
    }
}
