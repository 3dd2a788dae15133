package dev.earshot.verifier.infer.groups;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A few processes, each of which stands for a block of processes that act alike. A count is then a sum of weights.
 *
 * <p>For example, a quorum of more than 23n/24 takes all processes of any group up to 24. With the weights 1, 12 and 12,
 * three processes show what happens if one is left out.
 *
 * @param weights the sizes of the blocks: all 1, or those of three blocks. A structure says which process has which.
 */
public record SmallGroup(List<Integer> weights) {
    /** The size of a group with weights. */
    static final int BLOCKS = 3;

    /** For each block, whether a process is that block. */
    private static final List<Function> IS_BLOCK = IntStream.range(0, BLOCKS)
            .mapToObj(i -> Function.of("is block " + i, List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT))
            .toList();

    private static final List<Function> WEIGHT = IntStream.range(0, BLOCKS)
            .mapToObj(i -> Function.of("weight of block " + i, List.of(), Sort.INT, Role.ENVIRONMENT))
            .toList();

    private static final Var ANY = Var.fresh("p", Sort.PID);

    public SmallGroup {
        weights = List.copyOf(weights);
    }

    /** So many single processes. */
    public static SmallGroup of(int size) {
        return new SmallGroup(Collections.nCopies(size, 1));
    }

    /** The group that was {@linkplain #mark marked} in the structure; else its processes are single ones. */
    public static SmallGroup in(Structure state) {
        List<Integer> weights = WEIGHT.stream()
                .flatMap(weight -> state.valueOf(weight, List.of()).stream())
                .map(weight -> (int) ((Value.Int) weight).value())
                .toList();
        return weights.isEmpty() ? of(state.n()) : new SmallGroup(weights);
    }

    /** Notes the weights in a model of the {@link #premises}. */
    public void mark(Structure.Builder model) {
        for (int i = 0; isWeighted() && i < BLOCKS; i++) {
            model.set(WEIGHT.get(i), new Value.Int(weights.get(i)));
        }
    }

    /** How many processes a structure has. */
    public int size() {
        return weights.size();
    }

    public boolean isWeighted() {
        return weights.stream().anyMatch(weight -> weight > 1);
    }

    /** That each block is one process of the structure. */
    public List<Term> premises() {
        if (!isWeighted()) {
            return List.of();
        }
        List<Term> isBlock = IS_BLOCK.stream().map(it -> Terms.apply(it, ANY)).toList();
        List<Term> premises = new ArrayList<>(List.of(Terms.forAll(ANY, Terms.or(isBlock))));
        isBlock.forEach(it -> premises.add(Terms.eq(Terms.count(ANY, it), Terms.integer(1))));
        return premises;
    }

    /** The term with the weights in its counts, and their sum for n. */
    public Term weighed(Term term) {
        if (!isWeighted()) {
            return term;
        }
        Term all = Terms.integer(weights.stream().mapToInt(it -> it).sum());
        return Rewriting.rewrite(
                term,
                part -> part instanceof Bind count && count.is(Binder.COUNT)
                        ? sum(count)
                        : part.equals(Terms.n()) ? all : part);
    }

    private Term sum(Bind count) {
        if (count.variable().sort() != Sort.PID) {
            return count;
        }
        return IntStream.range(0, BLOCKS)
                .mapToObj(i -> Terms.mul(
                        weights.get(i),
                        Terms.count(
                                count.variable(),
                                Terms.and(Terms.apply(IS_BLOCK.get(i), count.variable()), count.body()))))
                .reduce(Terms.integer(0), Terms::add);
    }

    /** The weight of each process of a structure of this group. */
    List<Integer> byProcess(Structure state) {
        if (!isWeighted()) {
            return weights;
        }
        return state.domain(Sort.PID).stream()
                .map(process -> IntStream.range(0, BLOCKS)
                        .filter(i -> state.valueOf(IS_BLOCK.get(i), List.of(process))
                                .filter(new Value.Truth(true)::equals)
                                .isPresent())
                        .map(weights::get)
                        .sum())
                .toList();
    }
}
