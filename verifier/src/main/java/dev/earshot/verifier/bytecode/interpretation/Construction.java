package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Unbuilt;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.objectweb.asm.tree.MethodInsnNode;

/** Reads the construction of records and of the process itself. */
public final class Construction {
    private Construction() {}

    static Val.Allocated allocate(Machine machine, Class<?> type) {
        if (type.isAnonymousClass()) {
            throw new Unreadable(
                    "anonymous classes are not supported in rounds and claims; write a lambda or a record", "new");
        }
        boolean isPart = RoundProcess.class.isAssignableFrom(type) && machine.target.inConstructor;
        if (!isPart && !type.isRecord() && !LibraryMethodLookup.isCollection(type) && !ClassFiles.isHelper(type)) {
            throw new Unreadable(
                    "new " + type.getSimpleName()
                            + " is not supported; rounds and claims may create only your own classes, arrays, lists,"
                            + " sets and maps: "
                            + (Random.class.isAssignableFrom(type)
                                    ? "for randomness use coin() or in.commonCoin()"
                                    : "use one of those"),
                    type.getSimpleName());
        }
        return new Val.Allocated(machine.number(), type);
    }

    /** A constructor: the finished record takes the place of the object that was allocated. */
    static Val construct(Step step, MethodInsnNode instruction, List<Val> arguments) {
        Class<?> owner = step.load(instruction.owner);
        if (owner == Record.class || owner == Object.class || owner == RoundProcess.class) {
            return Val.Poison.WORD;
        }
        Call call = step.call("<init>", instruction.desc, arguments);
        Val object = arguments.get(0);
        boolean chained = step.activation().constructs(object);
        if (object instanceof Val.Allocated allocated && owner == allocated.type() && !chained) {
            step.frame().replace(allocated, step.compute(1, List.of(), () -> constructed(call, allocated)));
            return Val.Poison.WORD;
        }
        if (chained) {
            call.inline(step.machine().files.constructor(owner, instruction.desc));
            return Val.Poison.WORD;
        }
        throw new Unreadable("new " + owner.getSimpleName(), owner.getSimpleName());
    }

    /** Runs the constructor of a record and gives the record. */
    static Val constructed(Call call, Val.Allocated allocated) {
        Class<?> type = allocated.type();
        List<Val> arguments = new ArrayList<>(call.arguments());
        arguments.remove(0);
        if (RoundProcess.class.isAssignableFrom(type)) {
            return new Val.Live(new Unbuilt(type, call.descriptor(), arguments));
        }
        if (ClassFiles.isHelper(type)) {
            List<Val> zeros = ObjectReflection.of(type).fields().stream()
                    .map(field -> zero(field.getType()))
                    .toList();
            arguments.add(0, call.machine().iteration.construct(call.with(zeros), type));
            call.with(arguments).inline(call.files().constructor(type, call.descriptor()));
            return arguments.get(0);
        }
        if (!type.isRecord()) {
            return call.machine().iteration.construct(call.with(arguments), type);
        }
        Call before = call.apart();
        Val made = record(call, allocated);
        if (made instanceof Val.Data data && call.target().kind != Target.Kind.CLAIM) {
            RecordCopyCheck.require(before, (Datum.Product) data.datum());
        }
        return made;
    }

    /** The record that a constructor makes, without the obligation that it can be copied. */
    public static Val record(Call call, Val.Allocated allocated) {
        RecordComponent[] declared = allocated.type().getRecordComponents();
        for (RecordComponent component : declared) {
            call.heap().put(place(allocated, component), zero(component.getType()));
        }
        call.inline(call.files().constructor(allocated.type(), call.descriptor()));
        List<Datum> components = new ArrayList<>();
        boolean poisoned = false;
        for (RecordComponent component : declared) {
            Val value = call.machine().iteration.snapshot(call, call.heap().remove(place(allocated, component)));
            poisoned |= value instanceof Val.Poison;
            components.add(poisoned ? null : data(value, component.getName(), allocated.type()));
        }
        return poisoned ? Val.Poison.WORD : new Val.Data(new Datum.Product(allocated.type(), components));
    }

    private static Fields.OfAllocated place(Val.Allocated allocated, RecordComponent component) {
        return new Fields.OfAllocated(allocated.number(), component.getName());
    }

    private static Datum data(Val value, String component, Class<?> type) {
        value.requireUsable(component);
        value.requireNoView();
        if (value instanceof Val.Cases) {
            return ((Val.Data) Convert.ofCases(value)).datum();
        }
        if (value instanceof Val.Data data) {
            return data.datum();
        }
        throw new Unreadable("component " + component + " of " + type.getSimpleName() + " is " + Describe.kind(value)
                + "; records hold data only");
    }

    /** What Java gives to a field that is not set. */
    static Val zero(Class<?> type) {
        if (type == double.class) {
            return ExactDoubles.constant(0);
        }
        Term zero = type == boolean.class ? Literal.FALSE : Terms.integer(0);
        return type.isPrimitive() ? Val.of(zero, Constants.width(type)) : Val.Data.NULL;
    }
}
