package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.LinearForm;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The processes as consecutive blocks of unknown sizes. A block may be empty. */
final class Partition {
    private final Circuit circuit;
    private final List<LinearForm> sizes;
    private final LinearForm n;

    /** For each block, the name of an unknown that stands for the place of any member within it. */
    private final List<String> offsets;

    private final Map<LinearForm, Proposition> signs = new HashMap<>();

    Partition(Circuit circuit, BlockBounds bounds) {
        int blocks = bounds.blocks();
        boolean areSingle = bounds.restriction() == BlockBounds.Restriction.SINGLE_PROCESSES;
        this.circuit = circuit;
        this.sizes = IntStream.range(0, blocks)
                .mapToObj(block -> areSingle ? LinearForm.ONE : LinearForm.unknown("size " + block))
                .toList();
        this.offsets =
                IntStream.range(0, blocks).mapToObj(block -> "offset " + block).toList();
        this.n = start(blocks);
        sizes.forEach(size -> circuit.require(circuit.atMost(LinearForm.ZERO, size)));
        circuit.require(circuit.atMost(LinearForm.ONE, n));
        circuit.require(circuit.atMost(n, LinearForm.of(bounds.largest())));
    }

    int blocks() {
        return sizes.size();
    }

    LinearForm n() {
        return n;
    }

    LinearForm size(int block) {
        return sizes.get(block);
    }

    /** The position of the block's first member. */
    LinearForm start(int block) {
        return sizes.stream().limit(block).reduce(LinearForm.ZERO, (sum, size) -> sum.plus(1, size));
    }

    /** The position of any member. Only {@link #isNegative} can compare it. */
    LinearForm position(int block) {
        return size(block).isConstant() ? start(block) : start(block).plus(1, LinearForm.unknown(offsets.get(block)));
    }

    boolean hasPosition(LinearForm form) {
        return form.factors().keySet().stream().anyMatch(offsets::contains);
    }

    Proposition isInhabited(int block) {
        return circuit.atMost(LinearForm.ONE, size(block));
    }

    Proposition isSingle(int block) {
        return circuit.equal(size(block), LinearForm.ONE);
    }

    /** Of the orders of the blocks, keeps that of ascending sizes. */
    void sortBySize() {
        for (int block = 1; block < blocks(); block++) {
            circuit.require(circuit.atMost(size(block - 1), size(block)));
        }
    }

    /**
     * Whether the form is less than 0. If it has the position of a member, all members of that block must give the same
     * answer. So {@code position < f} puts a border between two blocks at f.
     */
    Proposition isNegative(LinearForm form) {
        return signs.computeIfAbsent(form, this::sign);
    }

    private Proposition sign(LinearForm form) {
        LinearForm least = form;
        LinearForm most = form;
        Proposition inhabited = Proposition.TRUE;
        for (int block = 0; block < blocks(); block++) {
            long factor = form.factors().getOrDefault(offsets.get(block), 0L);
            if (factor != 0) {
                LinearForm offset = LinearForm.unknown(offsets.get(block));
                LinearForm last = size(block).plus(-1);
                least = least.plus(-factor, offset).plus(Math.min(factor, 0), last);
                most = most.plus(-factor, offset).plus(Math.max(factor, 0), last);
                inhabited = circuit.and(inhabited, isInhabited(block));
            }
        }
        Proposition isNegative = bySizes(least);
        circuit.require(circuit.implies(circuit.and(inhabited, isNegative), bySizes(most)));
        return isNegative;
    }

    /** No size is negative, which decides many comparisons of counts. */
    private Proposition bySizes(LinearForm form) {
        if (isSumOfSizes(form)) {
            return Proposition.FALSE;
        }
        return isSumOfSizes(form.times(-1).plus(-1)) ? Proposition.TRUE : circuit.isNegative(form);
    }

    /** Whether the form is a sum of sizes and of a constant that is not negative. */
    private boolean isSumOfSizes(LinearForm form) {
        return form.constant() >= 0
                && form.factors().entrySet().stream()
                        .allMatch(term -> term.getValue() > 0 && sizes.contains(LinearForm.unknown(term.getKey())));
    }
}
