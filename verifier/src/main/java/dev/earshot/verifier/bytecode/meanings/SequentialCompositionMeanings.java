package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.engine.parts.PartState;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.interpretation.Model;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.Tense;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The parts of a sequence, and their global states. */
@NullMarked
final class SequentialCompositionMeanings {
    private SequentialCompositionMeanings() {}

    static void tell(Meaning.Table table) {
        table.add(
                SequenceDriver.class,
                "join(RoundProcess, RoundProcess, int, RoundProcess)",
                SequencePartConstruction::join);
        for (SequenceSide side : SequenceSide.values()) {
            table.add(SequenceDriver.class, side.word() + "(RoundProcess)", call -> part(call, side));
            table.add(
                    PartState.class,
                    side.word() + "(Global)",
                    call -> new Val.Global(
                            inner(call, call.as(Val.Global.class, 0).view(), side)));
        }
        table.add(SequenceDriver.class, "handedOver(RoundProcess)", call -> {
            View second = part(call, SequenceSide.SECOND).view();
            if (second.phase() == null) {
                throw new Unreadable(
                        "handedOver() where there is no round yet; use it in output() or a claim", "handedOver");
            }
            call.machine().questions.noteRound(second);
            return Val.bool(Literal.of(second.round() >= second.part().start()));
        });
        table.add(
                SequenceDriver.class,
                "output(RoundProcess)",
                call -> run(call, "()Ljava/util/Optional;", List.of(process(call))));
        table.add(
                SequenceDriver.class,
                "init(RoundProcess, Object)",
                call -> run(call, "(Ljava/lang/Object;)V", List.of(part(call, SequenceSide.FIRST), call.argument(1))));
        table.add(PartState.class, "started(Global)", SequentialCompositionMeanings::started);
    }

    private static Val.Process process(Call call) {
        if (call.argument(0) instanceof Val.Process process && !call.target().inConstructor) {
            return process;
        }
        throw call.refusal(
                call.name() + "() in a constructor, or of an unknown process; use it in output() or a claim");
    }

    private static View inner(Call call, View view, SequenceSide side) {
        SequencePart whole = call.model().part(view);
        if (!whole.isSequence()) {
            throw call.refusal(call.name() + "() of " + whole.type().getSimpleName()
                    + ", which has no parts; use it on a Sequence");
        }
        return view.of(whole.part(side));
    }

    private static Val.Process part(Call call, SequenceSide side) {
        Val.Process whole = process(call);
        return new Val.Process(whole.pid(), inner(call, whole.view(), side));
    }

    /** The method of the same name, of the part that is the first argument. */
    private static Val run(Call call, String descriptor, List<Val> arguments) {
        Machine machine = call.machine();
        Val.Process part = (Val.Process) arguments.get(0);
        Val self = machine.model.self();
        machine.model.setSelf(part);
        try {
            Method method =
                    call.files().selected(machine.model.part(part.view()).type(), call.name(), descriptor);
            return call.with(arguments).inline(call.files().code(method));
        } finally {
            machine.model.setSelf(self);
        }
    }

    private static Val started(Call call) {
        View view = inner(call, call.as(Val.Global.class, 0).view(), SequenceSide.SECOND);
        Model.Started start = call.model().started().get(view.part());
        if (start == null
                || view.moment() != Tense.NOW
                || view.round() < view.part().start()) {
            throw new Unreadable("the initial state of the second part is not known here");
        }
        for (Definedness each : start.defined()) {
            call.target()
                    .defined
                    .add(new Definedness(
                            each.kind(),
                            each.where(),
                            each.callers(),
                            each.what(),
                            Optional.empty(),
                            each.closed(),
                            false));
        }
        return new Val.Global(
                new View(Tense.NOW, Terms.integer(0), view.part().start(), false, view.part(), view.part()));
    }
}
