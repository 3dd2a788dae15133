package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.infer.groups.QuorumTable;
import dev.earshot.verifier.infer.groups.SmallGroup;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Evaluates the literals of a grammar in one state: from each process, and from each process at each key that occurs. */
final class ViewEvaluator {
    /** Computing so many literals for one pair of processes is as much work as evaluating one application. */
    private static final int LITERALS_PER_UNIT = 16;

    private final ClauseGrammar grammar;
    private final Structure state;
    private final UnaryOperator<Term> shift;
    private final int n;
    private final QuorumTable quorums;
    private final Map<Var, Value> variables = new HashMap<>();
    private final List<Term> features;
    /** By feature, and by p * n + q. Those that speak of a key are for the key at hand. */
    private final long[][] values;

    /** @param shift moves a term to the moment that is meant */
    ViewEvaluator(ClauseGrammar grammar, Structure state, UnaryOperator<Term> shift) {
        this.grammar = grammar;
        this.state = state.toBuilder().metered(grammar.work).build();
        this.shift = shift;
        this.n = state.n();
        this.quorums = grammar.quorums(state);
        this.features = grammar.features.stream()
                .map(shift)
                .map(SmallGroup.in(state)::weighed)
                .toList();
        this.values = new long[features.size()][];
    }

    List<LiteralValuation> views() {
        byte[] allTrue = LiteralValuation.allTrue(grammar.literals.size(), n);
        List<LiteralValuation> plain = views(LiteralValuation.NO_KEY, p -> allTrue);
        List<LiteralValuation> all = new ArrayList<>(plain);
        for (int number = 0; number < grammar.spaces.size(); number++) {
            KeySpace space = grammar.spaces.get(number);
            Term occurs = shift.apply(Terms.exists(List.of(P, Q), Terms.or(space.anchors())));
            Optional<Term> common = space.commonAnchor();
            int spaceNumber = number;
            forEachKey(space.variables, () -> {
                if (holds(occurs)) {
                    List<LiteralValuation> keyed = views(spaceNumber, p -> plain.get(p).masks);
                    all.addAll(keyed);
                    if (common.filter(this::holds).isPresent()) {
                        IntStream.range(0, n).forEach(p -> plain.get(p).atKeys.add(keyed.get(p)));
                    }
                }
            });
        }
        return all;
    }

    private boolean holds(Term test) {
        return number(Evaluator.evaluate(test, state, variables)) != 0;
    }

    private void forEachKey(List<Var> open, Runnable action) {
        if (open.isEmpty()) {
            action.run();
            return;
        }
        for (Value value : state.domain(open.get(0).sort())) {
            variables.put(open.get(0), value);
            forEachKey(open.subList(1, open.size()), action);
        }
    }

    /** @param others for each process, the masks of the literals that are not of this space */
    private List<LiteralValuation> views(int space, IntFunction<byte[]> others) {
        for (int i = 0; i < values.length; i++) {
            if (grammar.spaceOfFeature(i) == space) {
                values[i] = values(features.get(i));
            }
        }
        grammar.work.spend((long) n * n * grammar.literals.size() / LITERALS_PER_UNIT);
        List<LiteralValuation> views = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            byte[] masks = others.apply(p).clone();
            fill(masks, p, space);
            views.add(new LiteralValuation(masks, n, quorums, space, views));
        }
        return views;
    }

    private void fill(byte[] masks, int p, int space) {
        int holds = 0;
        int present = 0;
        for (int i = 0; i < grammar.literals.size(); i++) {
            ClauseGrammar.Guarded literal = grammar.literals.get(i);
            if (literal.space() != space) {
                continue;
            }
            if (grammar.firstOfAtom.get(i)) {
                ClauseGrammar.Atom atom = literal.atom();
                holds = 0;
                present = 0;
                for (int q = 0, at = p * n; q < n; q++, at++) {
                    long left = values[atom.left()][at];
                    long right = values[atom.right()][at];
                    holds |= (atom.isOrder() ? left < right : left == right) ? 1 << q : 0;
                    present |= (int) (values[atom.leftGuard()][at] & values[atom.rightGuard()][at]) << q;
                }
            }
            int signed = literal.isNegated() ? ~holds : holds;
            masks[i] = (byte) ((literal.ifAbsent() ? signed | ~present : signed & present) & ((1 << n) - 1));
        }
    }

    private long[] values(Term feature) {
        List<Value> processes = state.domain(Sort.PID);
        boolean ofP = feature.free().contains(P);
        boolean ofQ = feature.free().contains(Q);
        long[] table = new long[n * n];
        for (int p = 0; p < n; p++) {
            variables.put(P, processes.get(p));
            for (int q = 0; q < n; q++) {
                if (!ofP && p > 0) {
                    table[p * n + q] = table[q];
                } else if (!ofQ && q > 0) {
                    table[p * n + q] = table[p * n];
                } else {
                    variables.put(Q, processes.get(q));
                    table[p * n + q] = number(Evaluator.evaluate(feature, state, variables));
                }
            }
        }
        return table;
    }

    private static long number(Value value) {
        if (value instanceof Value.Truth truth) {
            return truth.value() ? 1 : 0;
        }
        if (value instanceof Value.Int integer) {
            return integer.value();
        }
        if (value instanceof Value.Process process) {
            return process.index();
        }
        return value instanceof Value.Constant constant ? constant.index() : ((Value.Element) value).rank();
    }
}
