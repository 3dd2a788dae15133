package dev.earshot.verifier.bytecode;

import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Model;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.iteration.MailboxOperatorFactory;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Reads the end of a first part's last round, where the second part is initialised with its output. */
@NullMarked
final class HandoverReader {
    /** Reads {@code init} of a part, and gives the values of all state variables. */
    interface Init {
        List<Datum> run(Val.Process part, Val input, Map<Object, Val> heap);
    }

    private final Machine machine;
    private final Model model;
    private final InitialState initial;
    private final Init init;
    final List<Definedness> operations = new ArrayList<>();

    HandoverReader(Machine machine, InitialState initial, Init init) {
        this.machine = machine;
        this.model = machine.model;
        this.initial = initial;
        this.init = init;
    }

    /** The state after the handover that follows this round, if one does; adds what it needs to be defined. */
    List<Datum> after(int round, CodePlace where, Var p, List<Datum> values, List<Definedness> defined) {
        Optional<SequencePart> sequence = model.whole()
                .all()
                .filter(it -> it.isSequence() && it.part(SequenceSide.SECOND).start() == round + 1)
                .findFirst();
        if (sequence.isEmpty()) {
            return values;
        }
        Var any = Var.fresh("p", Sort.PID);
        List<Datum> now = model.variables().stream()
                .map(it -> it.layout().read(any, Tense.NOW))
                .toList();
        model.started().put(sequence.get().part(SequenceSide.SECOND), start(sequence.get(), where, any, now));
        Model.Started started = start(sequence.get(), where, p, values);
        defined.addAll(started.defined());
        operations.addAll(started.defined());
        return List.copyOf(started.values().values());
    }

    private Model.Started start(SequencePart sequence, CodePlace where, Var p, List<Datum> before) {
        SequencePart first = sequence.part(SequenceSide.FIRST);
        SequencePart second = sequence.part(SequenceSide.SECOND);
        View view = new View(Tense.NOW, Terms.integer(0), second.start(), false);
        List<Object> keys = model.keys();
        Map<Object, Val> heap = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            // the second part starts as its constructor left it
            heap.put(
                    keys.get(i),
                    new Val.Data((second.contains(model.owner(keys.get(i))) ? initial.values() : before).get(i)));
        }
        List<Definedness> defined = new ArrayList<>();
        Optional<Datum> input = output(new Val.Process(p, view.of(first)), where, new LinkedHashMap<>(heap), defined);
        machine.target = new Target(Target.Kind.UPDATE, Optional.of(p), null, null);
        List<Datum> after = input.map(it -> init.run(new Val.Process(p, view.of(second)), new Val.Data(it), heap))
                .orElse(before);
        MailboxOperatorFactory.prune(machine.target, after);
        requireFunction("init of " + second.type().getSimpleName());
        defined.addAll(machine.target.defined);
        Map<Object, Datum> values = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            values.put(keys.get(i), (second.contains(model.owner(keys.get(i))) ? after : before).get(i));
        }
        return new Model.Started(p, values, defined);
    }

    /** What the first part hands over; empty if it never has an output. */
    private Optional<Datum> output(
            Val.Process first, CodePlace where, Map<Object, Val> heap, List<Definedness> defined) {
        Class<?> type = model.part(first.view()).type();
        String name = type.getSimpleName();
        Optional<Var> p = Optional.of((Var) first.pid());
        ClassFiles.Code code = machine.files.code(type, "output", "()Ljava/util/Optional;");
        model.setSelf(first);
        Val result = machine.readOnly(new Target(Target.Kind.OUTPUT, p, null, null), code, List.of(first), heap)
                .orElse(Val.Poison.WORD);
        if (!(result.target().datum() instanceof Datum.Maybe option && option.optional())) {
            throw new Unreadable("output() of " + name
                    + " cannot be read, and the second part starts from it; return a value of the state");
        }
        requireFunction("output() of " + name);
        defined.addAll(machine.target.defined);

        Term has = Terms.and(result.isSet(), option.present());
        defined.add(new Definedness(
                Definedness.Kind.DEFINED, where, List.of(), name + " has an output at the handover", p, has, true));
        defined.add(new Definedness(
                Definedness.Kind.DEFINED,
                where,
                List.of(),
                "the output of " + name + " holds no null",
                p,
                Terms.implies(has, Arrival.isWhole(option.content())),
                false));
        defined.removeIf(each -> each.condition().equals(Literal.TRUE));
        return has.equals(Literal.FALSE) ? Optional.empty() : Optional.of(option.content());
    }

    /** Claims compute the initial state of the second part again, so nothing in it may be left to choice. */
    private void requireFunction(String code) {
        if (!machine.target.coins.isEmpty() || !machine.target.operators.isEmpty()) {
            throw new Unreadable(
                    code
                            + " tosses a coin or picks an element, which a handover may not; do that in a round of the first part");
        }
    }
}
