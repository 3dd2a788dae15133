package dev.earshot.verifier.bytecode;

import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Target;
import dev.earshot.verifier.bytecode.iteration.CollectionOwnership;
import dev.earshot.verifier.bytecode.purity.Purity;
import dev.earshot.verifier.bytecode.values.DatumParts;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.bytecode.values.View;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import java.util.List;
import java.util.Optional;

/** Reads the output of a process: the conditions under which it does not throw, and whether it is ever present. */
final class Output {
    private static final String NAME = "output";
    private static final String DESCRIPTOR = "()Ljava/util/Optional;";

    private final Machine machine;
    private final Class<?> type;
    private boolean isEmpty = true;

    Output(Machine machine, Class<?> type) {
        this.machine = machine;
        this.type = type;
    }

    /**
     * What must hold at the start of a round, of a variable of its own; absent for code that cannot be read, which is
     * refused if it may change something, or belongs to a sequence.
     */
    Optional<List<Definedness>> defined(View view) {
        Var p = Var.fresh("p", Sort.PID);
        Val.Process process = new Val.Process(p, view);
        machine.model.setSelf(process);
        Target target = new Target(Target.Kind.OUTPUT, Optional.of(p), null, null);
        ClassFiles.Code code = machine.files.code(type, NAME, DESCRIPTOR);
        Optional<Val> value = machine.readOnly(target, code, List.of(process), machine.model.symbolic(process));
        if (value.isEmpty() && machine.model.whole().isSequence()) {
            refuse(code, process);
            return Optional.empty();
        }
        if (value.isEmpty()) {
            isEmpty = false;
            new Purity(machine.files, machine.refusals, machine.model::isVariable, type, type, "output()")
                    .require(code);
            return Optional.empty();
        }
        Datum output = value.get().target().datum();
        if (output != null) {
            refuseOwnEquals(output);
            CollectionOwnership.refuseSublists(output, "put out", machine.refusals);
        }
        isEmpty &= value.get() instanceof Val.Poison
                || (value.get().datum() instanceof Datum.Maybe maybe && maybe.present() == Literal.FALSE);
        return Optional.of(List.copyOf(target.defined));
    }

    /** Proofs about told results and first outputs take equal outputs for the same. */
    private void refuseOwnEquals(Datum output) {
        DatumParts.all(output)
                .filter(Datum.Product.class::isInstance)
                .map(part -> ((Datum.Product) part).type())
                .filter(Output::hasOwnEquals)
                .forEach(held -> machine.refusals.add(
                        machine.files
                                .code(held, "equals", "(Ljava/lang/Object;)Z")
                                .start(),
                        "the output holds a " + held.getSimpleName()
                                + ", which has its own equals, so equal outputs could differ;"
                                + " put out a record without that equals, and leave out what it ignores",
                        "equals"));
    }

    private static boolean hasOwnEquals(Class<?> held) {
        return held.isRecord()
                ? !Equality.isStructural(held)
                : ValueKind.of(held) == ValueKind.OBJECT && !ValueType.of(held).comparesIdentity();
    }

    /** Reads the code again, and keeps the reasons why that fails. {@link Purity} does not follow calls into parts. */
    private void refuse(ClassFiles.Code code, Val.Process process) {
        int known = machine.refusals.mark();
        Unreadable why = new Unreadable("output() of a sequence cannot be read; return a value of a part's state");
        try {
            machine.call(code, List.of(process), machine.model.symbolic(process), Path.START, null);
        } catch (Unreadable | IllegalArgumentException | ArithmeticException problem) {
            why = Unreadable.of(problem);
        } catch (Machine.NeverReturns never) {
            // the reasons were recorded before it threw
        }
        if (machine.refusals.mark() == known) {
            machine.refusals.add(code.start(), why);
        }
    }

    /** What is to be told of it besides the claims. */
    Optional<String> note() {
        return isEmpty || machine.isOutputClaimed()
                ? Optional.empty()
                : Optional.of("no claim mentions the output; use Consensus.claim, or p.output() in a claim");
    }
}
