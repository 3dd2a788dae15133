package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.LinearForm;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import dev.earshot.verifier.refute.blocks.BlockBounds.Restriction;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** What all moments of a run share: the blocks, the ranges of variables, the parameters and the coordinators. */
final class BlockUniverse {
    /** How many values an input can have. */
    static final int VALUES = 2;

    /** The solver answers nothing about a circuit that took more work than this. */
    private static final long MOST_EFFORT = 500_000;

    /** A parameter is at most so many times the size of the largest group. */
    private static final int PARAMETER_FACTOR = 4;

    final Circuit circuit = new Circuit();
    final Partition partition;
    final CaseArithmetic numbers;

    private final BlockBounds bounds;
    private final Map<Function, LinearForm> parameters = new HashMap<>();
    private final SortedMap<Long, Cases> coordinators = new TreeMap<>();
    private final Map<Long, Cases> inTurn = new HashMap<>();
    private boolean usesPositions;
    private long terms;

    BlockUniverse(BlockBounds bounds) {
        this.bounds = bounds;
        this.partition = new Partition(circuit, bounds);
        this.numbers = new CaseArithmetic(circuit, partition);
    }

    /** Counts the encoding of one term. The solver's budget does not see that work, so it has a limit of its own. */
    void spend() {
        terms++;
        if (effort() > MOST_EFFORT) {
            throw new Unencodable("a circuit beyond the budget");
        }
    }

    /** The work of encoding so far. An operation takes about as long as one of the solver's units. */
    long effort() {
        return terms + circuit.operations();
    }

    /**
     * Sorts the blocks by size, which halves the solver's work, unless a formula so far speaks of positions. That may lose a
     * run in which a large block must win a tie against a small one. Single processes are sorted by when they first coordinate.
     */
    void breakSymmetry() {
        if (usesPositions) {
            return;
        }
        if (bounds.restriction() != Restriction.SINGLE_PROCESSES) {
            partition.sortBySize();
            return;
        }
        int earlier = 0;
        for (Cases coordinator : coordinators.values()) {

            circuit.require(numbers.less(Cases.of(earlier++), coordinator).not());
        }
    }

    /** What a variable ranges over. The integers suffice for the indices of a list that grows by one in each round. */
    List<Long> domain(Sort sort) {
        LongStream all =
                sort == Sort.INT ? LongStream.rangeClosed(-1, bounds.rounds() + 1) : LongStream.range(0, count(sort));
        return all.boxed().toList();
    }

    private int count(Sort sort) {
        if (sort == Sort.PID) {
            return partition.blocks();
        }
        if (sort instanceof Sort.Enumeration enumeration) {
            return enumeration.constants().size();
        }
        if (sort == Sort.BOOL || sort instanceof Sort.Values) {
            return sort == Sort.BOOL ? 2 : VALUES;
        }
        throw new Unencodable("the sort " + sort);
    }

    /** Whether the element of a domain exists; a block may be empty. */
    Proposition exists(Sort sort, long element) {
        return sort == Sort.PID ? partition.isInhabited((int) element) : Proposition.TRUE;
    }

    /** How many the element of a domain stands for. */
    Cases weight(Sort sort, long element) {
        return sort == Sort.PID ? Cases.of(partition.size((int) element)) : Cases.of(1);
    }

    /**
     * A new unknown value, which is the smallest if its inputs are false. A process is the only member of its block, so
     * that it can be told from all others.
     *
     * @param integers an integer is at least 0 and less than this
     */
    Cases unknown(Sort sort, int integers) {
        Cases choice = Cases.ZERO;
        for (int i = 1; i < (sort == Sort.INT ? integers : count(sort)); i++) {
            choice = numbers.choose(circuit.input(), Cases.of(i), choice);
        }
        if (sort == Sort.PID) {
            choice.conditions()
                    .forEach((block, when) ->
                            circuit.require(circuit.implies(when, partition.isSingle((int) block.constant()))));
        }
        return choice;
    }

    LinearForm parameter(Function parameter) {
        return parameters.computeIfAbsent(parameter, any -> {
            LinearForm unknown = LinearForm.unknown("parameter " + parameter.name());
            LinearForm most = LinearForm.of((long) PARAMETER_FACTOR * bounds.largest());
            circuit.require(circuit.and(circuit.atMost(most.times(-1), unknown), circuit.atMost(unknown, most)));
            return unknown;
        });
    }

    Cases coordinator(long number) {
        if (number < 0) {
            throw new Unencodable("a coordinator with a negative number");
        }
        return coordinators.computeIfAbsent(
                number,
                any -> bounds.restriction() == Restriction.ONE_COORDINATOR ? firstAlone() : unknown(Sort.PID, 0));
    }

    private Cases firstAlone() {
        circuit.require(partition.isSingle(0));
        return Cases.ZERO;
    }

    /** By number, the coordinators that the formulas speak of. */
    SortedMap<Long, Cases> coordinators() {
        return Collections.unmodifiableSortedMap(coordinators);
    }

    Cases position(int block) {
        usesPositions = true;
        return Cases.of(partition.position(block));
    }

    /** The process at this position, which is then required to exist and to be a block of its own. */
    Cases inTurn(long position) {
        usesPositions = true;
        return inTurn.computeIfAbsent(position, any -> {
            Cases process = unknown(Sort.PID, 0);
            Cases start = numbers.flatMap(process, block -> Cases.of(partition.start((int) block.constant())));
            circuit.require(numbers.equal(start, Cases.of(position)));
            return process;
        });
    }
}
