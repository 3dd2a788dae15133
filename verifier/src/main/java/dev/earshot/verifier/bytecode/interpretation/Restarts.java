package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The loops that javac generates for switches with guarded cases: if a guard fails, matching restarts at the next case.
 * There is at most one iteration per case, so the loop is unrolled.
 */
final class Restarts {
    private static final int MOST = 100;

    /** One way out, in one iteration: when it is taken if the iteration starts, and in which state. */
    private record Leaving(Term condition, StackFrame frame) {}

    private final Map<FlowNode, List<Leaving>> leaving = new LinkedHashMap<>();
    private final List<Term> continued = new ArrayList<>();

    private Restarts() {}

    /** Where the loop leads to. */
    static List<Loop.Exit> read(Activation activation, FlowNode node, StackFrame frame, Path path) {
        return new Restarts().iterate(activation, node, frame, path);
    }

    private List<Loop.Exit> iterate(Activation activation, FlowNode node, StackFrame start, Path path) {
        StackFrame frame = start;
        Path at = path;
        while (frame != null) {
            if (continued.size() == MOST) {
                throw new Unreadable("a switch with more than " + MOST + " cases that have conditions", "switch");
            }
            Activation.Outcome outcome = activation.execute(node.loop, frame, at);
            for (FlowNode exit : node.loop.exits) {
                StackFrame left = outcome.ends().get(exit);
                leaving.computeIfAbsent(exit, e -> new ArrayList<>())
                        .add(left == null ? null : new Leaving(outcome.reached().get(exit), left));
            }
            frame = outcome.ends().get(node.loop.end);
            Term again = frame == null ? Literal.FALSE : outcome.reached().get(node.loop.end);
            continued.add(again);
            at = at.when(again);
        }
        List<Loop.Exit> exits = new ArrayList<>();
        for (int i = 0; i < node.loop.exits.size(); i++) {
            Loop.Exit exit = exit(node.branches.get(i), leaving.get(node.loop.exits.get(i)));
            if (exit != null) {
                exits.add(exit);
            }
        }
        return exits;
    }

    /** The way out, by whichever iteration; null if none takes it. */
    private Loop.Exit exit(FlowNode to, List<Leaving> byIteration) {
        Term condition = Literal.FALSE;
        StackFrame frame = null;
        for (int i = byIteration.size() - 1; i >= 0; i--) {
            condition = Terms.and(continued.get(i), condition);
            Leaving here = byIteration.get(i);
            if (here != null) {
                condition = Terms.or(here.condition(), condition);
                frame = frame == null ? here.frame() : StackFrame.join(here.condition(), here.frame(), frame);
            }
        }
        return frame == null ? null : new Loop.Exit(to, condition, frame);
    }
}
