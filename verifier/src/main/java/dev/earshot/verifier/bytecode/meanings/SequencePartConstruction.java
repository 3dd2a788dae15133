package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.lockstep.ClassParameters;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Model;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Unbuilt;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;

/**
 * Reads how a sequence with parameters makes its parts. A part must be the same for all parameters, or get them as its
 * own parameters.
 */
@NullMarked
final class SequencePartConstruction {

    private SequencePartConstruction() {}

    /** The meaning of {@link SequenceDriver#join}. */
    static Val join(Call call) {
        if (!(call.argument(0) instanceof Val.Process whole) || !call.target().inConstructor) {
            throw new Unreadable("parts are joined outside the constructor of their sequence");
        }
        if (!isConstant(call.argument(2))) {
            throw new Unreadable(
                    "the number of phases depends on a parameter, and a proof is for one list of rounds; use earshot sweep, or a constant",
                    "super");
        }
        build(call, whole, SequenceSide.FIRST, call.argument(1));
        build(call, whole, SequenceSide.SECOND, call.argument(3));
        return Val.Poison.WORD;
    }

    private static void build(Call call, Val.Process whole, SequenceSide side, Val made) {
        Model model = call.model();
        SequencePart part = model.part(whole.view()).part(side);
        if (isConstant(made)) {
            model.asInSample(part, call.heap());
            return;
        }
        Optional<String> canonical =
                ClassParameters.of(part.type()).constructor().map(Type::getConstructorDescriptor);
        if (!(made instanceof Val.Live live
                && live.object() instanceof Unbuilt it
                && it.type().equals(part.type())
                && canonical.equals(Optional.of(it.descriptor())))) {
            throw new Unreadable(
                    "the " + side.word()
                            + " part depends on a parameter that is not its own; make it with one new, whose arguments are its int parameters",
                    "super");
        }
        model.varyingParts().add(part);
        Val self = model.self();
        List<Val> arguments = new ArrayList<>(it.arguments());
        arguments.add(0, new Val.Process(whole.pid(), whole.view().of(part)));
        model.setSelf(arguments.get(0));
        try {
            call.with(arguments).inline(call.files().constructor(part.type(), it.descriptor()));
        } finally {
            model.setSelf(self);
        }
    }

    private static boolean isConstant(Val value) {
        return (value instanceof Val.Live live && live.object() instanceof Unbuilt it)
                ? it.arguments().stream().allMatch(SequencePartConstruction::isConstant)
                : Numbers.term(value) instanceof Literal;
    }
}
