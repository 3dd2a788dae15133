package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for two disjoint quorums by evaluating their tests. In each allowed group it shrinks the whole group to a minimal
 * quorum of one system, and tests whether the rest is a quorum of the other. It uses no solver, and finding none proves
 * nothing. For one thread.
 */
@NullMarked
public final class MinimalQuorums {
    /** The largest group that is searched. */
    public static final int LARGEST = 64;

    /** Groups up to this size cost little, and get {@link #MORE} times the tries. */
    private static final int SMALL = 12;

    private static final int MORE = 4;

    /** How often values are drawn until the constraints allow them. */
    private static final int DRAWS = 200;

    /**
     * Two quorums without a common member.
     *
     * @param group has n and the values of the parameters
     */
    public record Disjoint(Structure group, BitSet one, BitSet other) {
        private Disjoint reversed() {
            return new Disjoint(group, /* one= */ other, /* other= */ one);
        }
    }

    private record Try(QuorumSystem system, int index) {}

    private final List<Structure> groups = new ArrayList<>();
    private final Map<Try, Optional<BitSet>> shrunk = new HashMap<>();
    private final EvaluationMeter meter = new EvaluationMeter();

    /**
     * @param constraints a formula of n and the parameters
     * @param parameters those that the constraints and the systems read
     * @param tries how many orders and values are tried for each n
     */
    public MinimalQuorums(Term constraints, List<Function> parameters, int tries) {
        Random random = new Random(0);
        List<Long> constants = new ArrayList<>(List.of(0L));
        Rewriting.visit(constraints, it -> {
            if (it instanceof Literal number && number.sort() == Sort.INT) {
                constants.add(number.value());
            }
        });
        for (int n = 1; n <= LARGEST; n++) {
            int size = n;
            int wanted = n <= SMALL ? MORE * tries : tries;
            Stream.generate(() -> drawn(size, parameters, constants, random))
                    .limit(parameters.isEmpty() ? wanted : (long) DRAWS * wanted)
                    .filter(group -> holds(constraints, group))
                    .limit(wanted)
                    .forEach(groups::add);
        }
    }

    /** Most parameters are sizes or positions. Others are near a constant of the constraints. */
    private Structure drawn(int n, List<Function> parameters, List<Long> constants, Random random) {
        Structure.Builder group = Structure.of(n).metered(meter).integers(-1, n + 1L);
        for (Function parameter : parameters) {
            long value = random.nextInt(MORE) > 0
                    ? random.nextInt(n + 2)
                    : constants.get(random.nextInt(constants.size())) + random.nextInt(3) - 1;
            group.set(parameter, new Value.Int((int) value));
        }
        return group.build();
    }

    /** Whether some allowed group was found, so that a search means something. */
    public boolean hasGroups() {
        return !groups.isEmpty();
    }

    /** The {@linkplain EvaluationMeter units} of all its searches so far. */
    public long used() {
        return meter.used();
    }

    /** A quorum of each system that are disjoint, in the smallest group in which they are found. */
    public Optional<Disjoint> disjoint(QuorumSystem one, QuorumSystem other) {
        return disjoint(one, other, Long.MAX_VALUE);
    }

    /** The same, but the search ends after the first group that takes more than so many {@linkplain EvaluationMeter units}. */
    public Optional<Disjoint> disjoint(QuorumSystem one, QuorumSystem other, long units) {
        for (int i = 0; i < groups.size(); i++) {
            int index = i;
            long before = meter.used();
            Optional<Disjoint> found =
                    beside(one, other, index).or(() -> beside(other, one, index).map(Disjoint::reversed));
            if (found.isPresent() || meter.used() - before > units) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Disjoint> beside(QuorumSystem one, QuorumSystem other, int index) {
        Structure group = groups.get(index);
        return shrunk.computeIfAbsent(new Try(one, index), it -> minimal(one, rest(new BitSet(), group), index))
                .flatMap(quorum ->
                        minimal(other, rest(quorum, group), index).map(it -> new Disjoint(group, quorum, it)));
    }

    private static BitSet rest(BitSet members, Structure group) {
        BitSet rest = (BitSet) members.clone();
        rest.flip(0, group.n());
        return rest;
    }

    /** A minimal quorum within these processes, if they are a quorum. */
    private Optional<BitSet> minimal(QuorumSystem system, BitSet within, int index) {
        Structure.Builder all = groups.get(index).toBuilder().otherwise(QuorumSystem.MEMBER, new Value.Truth(false));
        within.stream().forEach(q -> withMember(all, q, true));
        Structure quorum = all.build();
        if (!holds(system.test(), quorum)) {
            return Optional.empty();
        }
        BitSet members = (BitSet) within.clone();
        for (int q : order(within, index)) {
            Structure smaller = withMember(quorum.toBuilder(), q, false).build();
            if (holds(system.test(), smaller)) {
                quorum = smaller;
                members.clear(q);
            }
        }
        return Optional.of(members);
    }

    /** Mostly at random. Faults gather at the ends of a group, so some tries keep the first or the last processes. */
    private static List<Integer> order(BitSet processes, int index) {
        List<Integer> order = new ArrayList<>(processes.stream().boxed().toList());
        Random random = new Random(index);
        switch (index % (MORE + 1)) {
            case 0 -> order.sort(Comparator.naturalOrder());
            case 1 -> order.sort(Comparator.reverseOrder());
            default -> Collections.shuffle(order, random);
        }
        return order;
    }

    /** Not if a number leaves the range of long, as it does with a value far beyond those that the code is meant for. */
    private static boolean holds(Term formula, Structure structure) {
        try {
            return Evaluator.holds(formula, structure);
        } catch (ArithmeticException e) {
            return false;
        }
    }

    private static Structure.Builder withMember(Structure.Builder group, int process, boolean isMember) {
        return group.set(QuorumSystem.MEMBER, List.of(new Value.Process(process)), new Value.Truth(isMember));
    }
}
