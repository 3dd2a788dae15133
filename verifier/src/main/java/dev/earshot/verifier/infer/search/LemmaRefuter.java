package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.groups.SmallGroup;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.RoundLayout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import dev.earshot.verifier.prove.obligation.Premises;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Asks the solver for a short run against a lemma. Random runs miss the states that the hard lemmas are for, such as an
 * old vote that differs from a decision. The states of such a run become samples, and so refute other lemmas too.
 */
final class LemmaRefuter {
    /** One leader leaves an old vote behind, and the next has another value decided. */
    private static final int FEWEST_PHASES = 2;

    private static final int MOST_PHASES = 3;

    private final RoundSystem system;
    private final RoundLayout places;
    private final ComposedPhase run;
    private final ClauseGrammar grammar;
    private final InductionChecker induction;
    private final ReachableStateSamples examples;
    private final Map<Integer, List<Term>> formulas = new HashMap<>();
    private final List<Term> start = new ArrayList<>();
    private final Set<List<Object>> asked = new HashSet<>();
    /** By group. Runs as long as one that was too hard for the solver are not asked for again. */
    private final Map<SmallGroup, Integer> mostPhases = new HashMap<>();

    LemmaRefuter(
            RoundSystem system, ClauseGrammar grammar, InductionChecker induction, ReachableStateSamples examples) {
        this.system = system;
        this.places = system.places();
        this.run = ComposedPhase.ofOpening(system);
        this.grammar = grammar;
        this.induction = induction;
        this.examples = examples;
        Premises premises = new Premises(system);
        Var p = Var.fresh("p", Sort.PID);
        start.add(system.initial().formula(Tense.NOW));
        start.add(premises.initialState().formula());
        premises.given().forEach(given -> start.add(given.formula()));
        start.add(Terms.forAll(p, Terms.apply(Vocabulary.ALIVE, p)));
    }

    /**
     * Whether a run was found that breaks the lemma. The solver is asked once for each lemma and group.
     *
     * @param failing a group in which the lemma is not inductive
     */
    boolean refutes(CandidateLemma.AtPoint lemma, SmallGroup failing) {
        SmallGroup group = induction.forRuns(failing);
        if (lemma.point() >= system.rounds().size() || !asked.add(List.of(lemma, group))) {
            return false;
        }
        for (int phases = FEWEST_PHASES; phases <= mostPhases.getOrDefault(group, MOST_PHASES); phases++) {
            if (refutes(lemma, group, phases)) {
                return true;
            }
        }
        return false;
    }

    private boolean refutes(CandidateLemma.AtPoint lemma, SmallGroup group, int phases) {
        List<Integer> steps = IntStream.rangeClosed(0, places.round(phases, lemma.point()))
                .filter(step -> places.place(step) == lemma.point())
                .boxed()
                .toList();
        List<UnaryOperator<Term>> moments = steps.stream().map(this::moment).toList();
        InductionChecker.Answer answer = induction.againstRun(
                group,
                formulas.computeIfAbsent(steps.get(steps.size() - 1), this::runOf),
                Terms.and(moments.stream().map(it -> it.apply(lemma.term())).toList()),
                moments);
        if (answer.isGivenUp() || (answer.isCostly() && phases > FEWEST_PHASES)) {
            mostPhases.put(group, phases - 1);
        }
        answer.counterexample().ifPresent(found -> {
            Structure model = found.get();
            moments.forEach(moment -> examples.add(lemma.point(), grammar.views(model, moment)));
        });
        return answer.counterexample().isPresent();
    }

    private UnaryOperator<Term> moment(int step) {
        return term -> inFirstPhase(run.at(step, term));
    }

    private static Term inFirstPhase(Term term) {
        return Vocabulary.atPhase(term, Terms.integer(0));
    }

    private List<Term> runOf(int steps) {
        List<Term> all = new ArrayList<>(start);
        run.premises(steps).forEach(each -> all.add(each.formula()));
        return all.stream().map(LemmaRefuter::inFirstPhase).toList();
    }
}
