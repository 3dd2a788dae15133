package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.specs.Pid;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Loop;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives the elements of whatever can be iterated, as a list of ranges. */
final class IterationSources {
    /** Elements that depend on the state in which they are asked for. */
    interface LazyElements {
        List<ElementComprehension> runs(Call now);
    }

    private static final String AFFECTED =
            "a loop changes the collection that it iterates over, or that its stream reads;"
                    + " iterate over a copy, as from toList()";

    private IterationSources() {}

    static Val view(Class<?> type, LazyElements elements) {
        return new Val.Opaque(type, elements);
    }

    static List<ElementComprehension> runs(Call call, Val source) {
        Var process = Var.fresh("q", Sort.PID);
        if (source instanceof Val.Opaque view && view.content() instanceof LazyElements lazy) {
            return lazy.runs(call);
        }
        if (source instanceof Val.Mailbox mailbox) {
            Target.Received received = call.target().received;
            Term member = received.from(mailbox, process);
            return member.equals(Literal.FALSE)
                    ? List.of()
                    : List.of(new ElementComprehension(
                            FoldDomain.ofProcesses(process, member), received.message(process)));
        }
        Datum datum = source.datum();
        if (datum instanceof Datum.Members set) {
            return List.of(new ElementComprehension(
                    FoldDomain.ofProcesses(process, Rewriting.substitute(set.body(), set.element(), process)),
                    Val.of(process, Pid.class)));
        }
        if (datum instanceof Datum.Table table) {
            return List.of(new ElementComprehension(
                    IntervalComprehensions.byPosition(process, Literal.TRUE), new Val.Data(table.at(process))));
        }
        if (datum instanceof Datum.Maybe option && option.optional()) {
            return option.present().equals(Literal.FALSE)
                    ? List.of()
                    : List.of(ElementComprehension.of(option.present(), new Val.Data(option.content())));
        }
        List<ElementComprehension> runs = CollectionMeanings.runs(call, source);
        runs.forEach(run -> run.element().requireUsable(call.name()));
        return runs;
    }

    /** The value as an element, all of whose terms can be substituted. */
    static Val element(Call call, Val value) {
        if (value instanceof Val.Process) {
            return value;
        }
        return new Val.Data(call.datum(LoopAccumulator.plain(value)));
    }

    /** Refuses a source that reads anything in which the state differs from the heap of the call. */
    static void requireUnaffected(Call call, Val source, Map<Object, Val> state) {
        Map<Object, Val> masked = new LinkedHashMap<>(call.heap());
        masked.replaceAll(
                (key, old) -> key instanceof Loop.Local || old.equals(state.get(key)) ? old : new Val.Clash(AFFECTED));
        if (masked.equals(call.heap())) {
            return;
        }
        Machine machine = call.machine();
        Target.Mark mark = machine.target.mark();
        int refused = machine.refusals.mark();
        runs(call.in(masked), source);
        machine.target.forget(mark);
        if (machine.refusals.mark() != refused) {
            machine.forget(refused);
            throw new Unreadable(AFFECTED);
        }
    }
}
