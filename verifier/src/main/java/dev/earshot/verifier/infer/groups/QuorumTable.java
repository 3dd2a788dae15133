package dev.earshot.verifier.infer.groups;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Which sets of processes reach which thresholds, in one small group with its parameters. A set is given as bits. */
public final class QuorumTable {
    private static final Var R = Var.fresh("r", Sort.PID);

    private final int n;
    private final boolean[] reached;
    private final int hash;

    /** The table for the group and the parameters of a state. */
    public QuorumTable(List<Term> thresholds, Structure state) {
        this.n = state.n();
        this.reached = new boolean[thresholds.size() << n];
        SmallGroup group = SmallGroup.in(state);
        List<Term> tests = thresholds.stream()
                .map(it -> group.weighed(Thresholds.reachedBy(it, R, Terms.apply(QuorumSystem.MEMBER, R))))
                .toList();
        for (int set = 0; set < 1 << n; set++) {
            Structure members = QuorumSystem.withMembers(state, set);
            for (int i = 0; i < tests.size(); i++) {
                reached[(i << n) | set] = Evaluator.holds(tests.get(i), members);
            }
        }
        this.hash = Arrays.hashCode(reached);
    }

    /** A key that is equal for states with the same table. */
    public static List<Object> key(Structure state, List<Function> parameters) {
        List<Object> key = new ArrayList<>(List.of(SmallGroup.in(state).byProcess(state)));
        parameters.forEach(parameter -> key.add(state.valueOf(parameter, List.of())));
        return key;
    }

    public boolean reaches(int threshold, int processes) {
        return reached[(threshold << n) | (processes & ((1 << n) - 1))];
    }

    /** The sets that reach a threshold. */
    public BitSet quorums(int threshold) {
        BitSet quorums = new BitSet();
        IntStream.range(0, 1 << n).filter(set -> reaches(threshold, set)).forEach(quorums::set);
        return quorums;
    }

    /** How many thresholds are reached without some process. */
    public long properQuorums() {
        return IntStream.range(0, reached.length >> n)
                .filter(threshold -> IntStream.range(0, (1 << n) - 1).anyMatch(set -> reaches(threshold, set)))
                .count();
    }

    /** A hash of the table. */
    public int fingerprint() {
        return hash;
    }
}
