package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.prove.smt.circuit.Assignment;
import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.LinearForm;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CircuitSolverTest {
    private static final LinearForm X = LinearForm.unknown("x");
    private static final int LARGEST = 5;

    @Test
    void the_solver_finds_a_solution_exactly_if_enumeration_does() {
        for (int seed = 0; seed < 5; seed++) {
            Circuit circuit = new Circuit();
            List<Proposition> all = new ArrayList<>(List.of(circuit.input(), circuit.input()));
            circuit.require(circuit.and(circuit.atMost(LinearForm.ZERO, X), circuit.atMost(X, LinearForm.of(LARGEST))));
            Random random = new Random(seed);
            try (CircuitSolver solver = new CircuitSolver(new Prover(Settings.USUAL), circuit, 1_000_000)) {
                for (int i = 0; i < 12; i++) {
                    Proposition bound =
                            circuit.isNegative(X.times(random.nextInt(7) - 3).plus(random.nextInt(11) - 5));
                    Proposition goal = circuit.and(
                            all.get(random.nextInt(all.size())).not(),
                            circuit.choose(all.get(random.nextInt(all.size())), bound, all.get(i)));
                    all.add(goal);

                    Optional<Assignment> solution = solver.solve(List.of(goal));

                    assertThat(solution.isPresent()).as("seed %d", seed).isEqualTo(isSatisfiable(circuit, goal));
                    assertThat(solution.stream()).as("seed %d", seed).allMatch(it -> it.holds(goal));
                }
            }
        }
    }

    /** The two inputs are the gates 1 and 2. */
    private static boolean isSatisfiable(Circuit circuit, Proposition goal) {
        return LongStream.rangeClosed(0, LARGEST)
                .anyMatch(x -> LongStream.of(0b000, 0b010, 0b100, 0b110)
                        .anyMatch(bits -> new Assignment(circuit, BitSet.valueOf(new long[] {bits}), Map.of("x", x))
                                .holds(goal)));
    }

    @Test
    void an_assignment_keeps_only_the_inputs_that_its_goal_and_the_requirements_need() {
        Circuit circuit = new Circuit();
        List<Proposition> inputs = List.of(circuit.input(), circuit.input(), circuit.input());
        circuit.require(inputs.get(0));
        Assignment all = new Assignment(circuit, BitSet.valueOf(new long[] {0b1110}), Map.of());

        Assignment fewer = all.withFewerInputs(circuit.or(inputs.get(1), inputs.get(2)));

        assertThat(inputs).map(fewer::holds).containsExactly(true, false, true);
    }
}
