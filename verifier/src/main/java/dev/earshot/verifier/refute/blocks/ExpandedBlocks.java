package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.smt.circuit.Assignment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** A solution among blocks, read as one among all their members. */
final class ExpandedBlocks {
    private final BlockUniverse universe;
    private final Assignment solution;

    /** By process, its block. */
    private final List<Long> blocks = new ArrayList<>();

    ExpandedBlocks(BlockUniverse universe, Assignment solution) {
        this.universe = universe;
        this.solution = solution;
        for (long block : universe.domain(Sort.PID)) {
            long size = solution.value(universe.partition.size((int) block));
            blocks.addAll(Collections.nCopies((int) size, block));
        }
    }

    int n() {
        return blocks.size();
    }

    long blockOf(int process) {
        return blocks.get(process);
    }

    /** The first member of a block; any process if it has none. */
    int member(Cases block) {
        return Math.max(0, blocks.indexOf(block.value(solution)));
    }

    /** A structure of these processes, with the ranges that the variables of these functions had in the search. */
    Structure.Builder domains(Collection<Function> functions) {
        Structure.Builder domains = Structure.of(n()).integers(universe.domain(Sort.INT));
        for (Function function : functions) {
            List<Sort> sorts = new ArrayList<>(function.parameters());
            sorts.add(function.result());
            for (Sort sort : sorts) {
                if (sort instanceof Sort.Values values) {
                    domains.values(values, BlockUniverse.VALUES);
                }
            }
        }
        return domains;
    }

    /** What a function yields for single processes. */
    Value value(TermEncoder.Cells cells, Function function, List<Value> arguments) {
        Cases cases = cells.at(function, arguments.stream().map(this::index).toList());
        Sort sort = function.result();
        if (sort == Sort.PID) {
            return new Value.Process(member(cases));
        }
        long value = cases.value(solution);
        if (sort instanceof Sort.Values values) {
            return new Value.Element(values, (int) value);
        }
        if (sort instanceof Sort.Enumeration enumeration) {
            return new Value.Constant(enumeration, (int) value);
        }
        return sort == Sort.BOOL ? new Value.Truth(value != 0) : new Value.Int(value);
    }

    private long index(Value value) {
        if (value instanceof Value.Process process) {
            return blockOf(process.index());
        }
        if (value instanceof Value.Element element) {
            return element.rank();
        }
        if (value instanceof Value.Constant constant) {
            return constant.index();
        }
        return value instanceof Value.Truth truth ? (truth.value() ? 1 : 0) : ((Value.Int) value).value();
    }
}
