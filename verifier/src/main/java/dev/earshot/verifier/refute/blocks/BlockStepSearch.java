package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.CircuitSolver;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.circuit.Assignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Searches a counterexample to one step of an induction among blocks. A lemma about quorums can be inductive in every small
 * group and false in a larger one, where an attempt to prove it fails only slowly.
 */
public final class BlockStepSearch {
    /**
     * What a search has found.
     *
     * @param counterexample in which, by evaluation, the hypotheses hold and the goal does not
     * @param effort in the solver's units
     */
    public record Result(Optional<Structure> counterexample, long effort) {}

    private static final int BLOCKS = 3;

    /** Evaluating a lemma takes about n^3 steps. */
    private static final int LARGEST = 40;

    /** The step is in one of the first so many phases. */
    private static final int PHASES = 3;

    private BlockStepSearch() {}

    /**
     * Searches from any state, whether or not a run reaches it.
     *
     * @param place that of the round in the phase
     * @param step speaks of the states before and after the round
     */
    public static Result refute(Prover prover, RoundSystem system, int place, Sequent step, long units) {
        BlockUniverse universe = new BlockUniverse(new BlockBounds(BLOCKS, PHASES, LARGEST, units));
        Map<List<Object>, Cases> fields = new HashMap<>();
        BlockMoment moment = new BlockMoment(
                universe,
                system,
                place,
                universe.unknown(Sort.INT, PHASES),
                new BlockStart(universe, system),
                (field, at) -> fields.computeIfAbsent(
                        List.of(field, at), any -> universe.unknown(field.result(), PHASES + 1)));
        try (CircuitSolver solver = new CircuitSolver(prover, universe.circuit, units)) {
            Optional<Structure> found = Unencodable.unlessThrown(() -> {
                        step.hypotheses().forEach(it -> universe.circuit.require(moment.holds(it.formula())));
                        universe.circuit.require(
                                moment.holds(step.goal().formula()).not());
                        universe.breakSymmetry();
                        return solver.solve(List.of())
                                .map(solution -> expanded(universe, moment, step, solution))
                                .filter(structure -> refutes(structure, step));
                    })
                    .flatMap(result -> result);
            return new Result(found, universe.effort() + solver.effort());
        }
    }

    private static Structure expanded(BlockUniverse universe, BlockMoment moment, Sequent step, Assignment solution) {
        ExpandedBlocks group = new ExpandedBlocks(universe, solution);
        Structure.Builder structure = group.domains(step.functions());
        for (Function function : step.functions()) {
            structure.computed(function, arguments -> group.value(moment::cell, function, arguments));
        }
        return structure.build();
    }

    private static boolean refutes(Structure structure, Sequent step) {
        return !Evaluator.holds(step.goal().formula(), structure)
                && step.hypotheses().stream().allMatch(it -> Evaluator.holds(it.formula(), structure));
    }
}
