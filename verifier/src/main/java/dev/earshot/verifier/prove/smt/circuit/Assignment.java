package dev.earshot.verifier.prove.smt.circuit;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Values for the unknowns of a circuit, from which those of its gates are computed. An unknown without a value is false
 * or 0, so gates that are added later have values too. For one thread.
 */
public final class Assignment {
    private final Circuit circuit;
    private final BitSet inputs;
    private final Map<String, Long> integers;
    private final BitSet outputs = new BitSet();
    private int evaluated;

    /** @param inputs the indices of the input gates that are true */
    public Assignment(Circuit circuit, BitSet inputs, Map<String, Long> integers) {
        this.circuit = circuit;
        this.inputs = (BitSet) inputs.clone();
        this.integers = Map.copyOf(integers);
    }

    public long value(LinearForm form) {
        return form.value(name -> integers.getOrDefault(name, 0L));
    }

    /** For each input of the circuit, that it has the value that it has here. */
    public List<Proposition> inputs() {
        List<Gate> gates = circuit.gates();
        return IntStream.range(0, gates.size())
                .filter(index -> gates.get(index) instanceof Gate.Input)
                .mapToObj(index -> new Proposition(index, !inputs.get(index)))
                .toList();
    }

    public boolean holds(Proposition proposition) {
        List<Gate> gates = circuit.gates();
        for (; evaluated <= proposition.gate(); evaluated++) {
            outputs.set(evaluated, output(gates.get(evaluated)));
        }
        return known(proposition);
    }

    private boolean output(Gate gate) {
        if (gate instanceof Gate.And and) {
            return known(and.left()) && known(and.right());
        }
        if (gate instanceof Gate.Negative negative) {
            return value(negative.form()) < 0;
        }
        return gate instanceof Gate.Constant || inputs.get(evaluated);
    }

    private boolean known(Proposition proposition) {
        return outputs.get(proposition.gate()) != proposition.isNegated();
    }

    /** Sets one input after the other to false, wherever the goal and the circuit's requirements stay true. */
    public Assignment withFewerInputs(Proposition goal) {
        Assignment fewest = this;
        for (int input = inputs.nextSetBit(0); input >= 0; input = inputs.nextSetBit(input + 1)) {
            Assignment fewer = new Assignment(circuit, fewest.inputs, integers);
            fewer.inputs.clear(input);
            fewer.outputs.or(fewest.outputs);
            fewer.evaluated = Math.min(input, fewest.evaluated);
            if (fewer.holds(goal) && circuit.required().stream().allMatch(fewer::holds)) {
                fewest = fewer;
            }
        }
        return fewest;
    }
}
