package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Which way a run took between two nodes of a region, as a tree of branch conditions.
 *
 * <p>Where branches meet again before the target, the tree asks first whether the run came through the last such
 * meeting, so it repeats no part and stays linear in the size of the code. A path that throws is left out: facts about
 * the target concern only runs that reach it.
 */
public final class BranchTree {
    /** The branches taken from a node that was executed. */
    public record Branch(Term condition, FlowNode to) {}

    private sealed interface Decision {}

    /** The run comes to the target from this node. */
    private record Arrival(FlowNode from) implements Decision {}

    private record Split(Term condition, Decision then, Decision otherwise) implements Decision {}

    private enum Absent implements Decision {
        /** No run takes this way. */
        IMPOSSIBLE,
        /** A run that takes this way does not come to the target. */
        ELSEWHERE
    }

    private record Leg(FlowNode from, FlowNode to) {}

    private final Map<FlowNode, List<Branch>> branches = new HashMap<>();
    private final Map<Leg, Term> reached = new HashMap<>();

    /** Tells how an executed node goes on; conditions exclude each other, and one holds. */
    public void executed(FlowNode node, List<Branch> taken) {
        branches.put(node, List.copyOf(taken));
    }

    /** The nodes from which an executed branch leads to the target. */
    public List<FlowNode> arrivals(FlowNode target) {
        List<FlowNode> arrivals = new ArrayList<>();
        for (FlowNode before : target.predecessors) {
            if (branches.getOrDefault(before, List.of()).stream()
                    .anyMatch(branch -> branch.to() == target && branch.condition() != Literal.FALSE)) {
                arrivals.add(before);
            }
        }
        return arrivals;
    }

    /** Whether a run that is at the first node comes to the second, which it dominates. */
    public Term reach(FlowNode from, FlowNode target) {
        Leg leg = new Leg(from, target);
        Term known = reached.get(leg);
        if (known == null) {
            known = Objects.requireNonNullElse(truth(tree(from, target)), Literal.FALSE);
            reached.put(leg, known);
        }
        return known;
    }

    private static Term truth(Decision decision) {
        if (decision instanceof Split split) {
            Term then = truth(split.then());
            Term otherwise = truth(split.otherwise());
            return then == null ? otherwise : otherwise == null ? then : Terms.ite(split.condition(), then, otherwise);
        }
        return decision == Absent.IMPOSSIBLE ? null : Literal.of(decision instanceof Arrival);
    }

    /** How the node immediately dominated chooses between what comes from its predecessors. */
    public Function<Function<FlowNode, Val>, Val> choice(FlowNode target) {
        Decision tree = tree(target.dominator, target);
        return value -> value(tree, value);
    }

    private static Val value(Decision decision, Function<FlowNode, Val> value) {
        if (decision instanceof Arrival arrival) {
            return value.apply(arrival.from());
        }
        if (decision instanceof Split split) {
            Val then = value(split.then(), value);
            Val otherwise = value(split.otherwise(), value);
            return then == null
                    ? otherwise
                    : otherwise == null ? then : Conditionals.join(split.condition(), then, otherwise);
        }
        return null;
    }

    private Decision tree(FlowNode from, FlowNode target) {
        if (!branches.containsKey(from)) {
            return Absent.IMPOSSIBLE;
        }
        Decision decision = branch(from, target);
        for (FlowNode meeting : from.meetings) {
            if (meeting != target && target.isReachedFrom(meeting)) {
                Decision through = tree(meeting, target);
                if (through != Absent.IMPOSSIBLE) {
                    decision = split(reach(from, meeting), through, decision);
                }
            }
        }
        return decision;
    }

    private Decision branch(FlowNode from, FlowNode target) {
        List<Branch> taken = branches.get(from);
        Decision decision = Absent.IMPOSSIBLE;
        for (int i = taken.size() - 1; i >= 0; i--) {
            Branch branch = taken.get(i);
            decision = split(branch.condition(), edge(from, branch.to(), target), decision);
        }
        return decision;
    }

    private Decision edge(FlowNode from, FlowNode to, FlowNode target) {
        if (to == target) {
            return new Arrival(from);
        }
        if (to.kind == FlowNode.Kind.THROW) {
            return Absent.IMPOSSIBLE;
        }
        if (!target.isReachedFrom(to)) {
            return Absent.ELSEWHERE;
        }
        // a node with several predecessors is asked for at its dominator
        return to.predecessors.size() == 1 ? tree(to, target) : Absent.IMPOSSIBLE;
    }

    private static Decision split(Term condition, Decision then, Decision otherwise) {
        if (condition == Literal.TRUE || otherwise == Absent.IMPOSSIBLE) {
            return condition == Literal.FALSE ? otherwise : then;
        }
        if (condition == Literal.FALSE || then == Absent.IMPOSSIBLE) {
            return otherwise;
        }
        return then.equals(otherwise) ? then : new Split(condition, then, otherwise);
    }
}
