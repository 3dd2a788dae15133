package dev.earshot.verifier.variation;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.variation.LateMessages.Copy;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Evaluates what {@link LateMessages} assumes of earlier states, on a run that was executed with late messages. */
@NullMarked
final class LateMessagePremiseCheck {
    private final LateMessages messages;
    private final List<Structure> starts;
    private final List<int[][]> sentIn;

    /**
     * A run.
     *
     * @param starts the state at the start of each round, and who is heard in it
     * @param sentIn by round, receiver and sender, the round in which the message was sent
     */
    LateMessagePremiseCheck(LateMessages messages, List<Structure> starts, List<int[][]> sentIn) {
        this.messages = messages;
        this.starts = starts;
        this.sentIn = sentIn;
    }

    /** Whether a premise is false at the start of a round. Parts that the run gives no value are passed over. */
    boolean refutes(Term premise, int round) {
        Structure now = starts.get(round);
        Structure.Builder whole = now.toBuilder();
        for (Function function : Rewriting.functions(premise)) {
            if (messages.copies().containsKey(function)
                    && function.parameters().stream().allMatch(Sort.PID::equals)) {
                tuples(function.parameters().size())
                        .forEach(at -> value(function, at, round).ifPresent(value -> whole.set(function, at, value)));
            }
        }
        return isFalse(premise, whole.build(), Map.of());
    }

    private Optional<Value> value(Function function, List<Value> at, int round) {
        Copy copy = messages.copies().get(function);
        if (copy == null) {
            return starts.get(round).valueOf(function, at);
        }
        int then = copy.field().isPresent()
                ? lastChange(copy.field().getAsInt(), at.get(0), round)
                : sentIn.get(round)[index(at.get(0))][index(at.get(1))];
        return value(
                copy.original(),
                at.subList(at.size() - copy.original().parameters().size(), at.size()),
                then);
    }

    /** The round in which the process last changed the field, or the given one if it never has. */
    private int lastChange(int field, Value process, int round) {
        for (int r = round - 1; r >= 0; r--) {
            for (Function function : messages.system().variables().get(field).functions()) {
                for (Map.Entry<List<Value>, Value> after :
                        starts.get(r + 1).table(function).entrySet()) {
                    if (after.getKey().get(0).equals(process)
                            && !starts.get(r).valueOf(function, after.getKey()).equals(Optional.of(after.getValue()))) {
                        return r;
                    }
                }
            }
        }
        return round;
    }

    private boolean isFalse(Term formula, Structure structure, Map<Var, Value> bound) {
        if (formula instanceof Apply all && all.is(Operator.AND)) {
            return all.arguments().stream().anyMatch(part -> isFalse(part, structure, bound));
        }
        if (formula instanceof Bind all && all.is(Binder.FOR_ALL) && isOverProcesses(all)) {
            return tuples(all.variables().size()).stream().anyMatch(values -> {
                Map<Var, Value> more = new HashMap<>(bound);
                for (int i = 0; i < values.size(); i++) {
                    more.put(all.variables().get(i), values.get(i));
                }
                return isFalse(all.body(), structure, more);
            });
        }
        try {
            return !((Value.Truth) Evaluator.evaluate(formula, structure, bound)).value()
                    && isFinite(formula, new HashSet<>());
        } catch (IllegalArgumentException | ArithmeticException e) {
            // it reads a coin, a choice from a mailbox or what stands behind null, or is beyond long
            return false;
        }
    }

    /** A run shows all processes, but only some numbers and values. */
    private static boolean isFinite(Term term, Set<Term> seen) {
        if (!seen.add(term)) {
            return true;
        }
        if (term instanceof Bind bind) {
            return isOverProcesses(bind) && isFinite(bind.body(), seen);
        }
        return !(term instanceof Apply apply) || apply.arguments().stream().allMatch(part -> isFinite(part, seen));
    }

    private static boolean isOverProcesses(Bind bind) {
        return bind.variables().stream().map(Var::sort).allMatch(Sort.PID::equals);
    }

    private List<List<Value>> tuples(int length) {
        if (length == 0) {
            return List.of(List.of());
        }
        return tuples(length - 1).stream()
                .flatMap(first -> starts.get(0).domain(Sort.PID).stream()
                        .map(last ->
                                Stream.concat(first.stream(), Stream.of(last)).toList()))
                .toList();
    }

    private static int index(Value process) {
        return ((Value.Process) process).index();
    }
}
