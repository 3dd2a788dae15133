package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.Round;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.FieldLineLocator;
import dev.earshot.verifier.bytecode.classes.MentionedConstants;
import dev.earshot.verifier.bytecode.classes.Suggestions;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.library.PrintMethod;
import dev.earshot.verifier.bytecode.purity.Assertions;
import dev.earshot.verifier.bytecode.values.Conditionals;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Unbuilt;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Definedness;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;

/** Reading and writing fields. */
final class Fields {
    private Fields() {}

    /** A field of an object that is being constructed, as a place in the heap. */
    record OfAllocated(int number, String name) {}

    static void access(Step step, FieldInsnNode instruction) {
        StackFrame frame = step.frame();
        Type type = Type.getType(instruction.desc);
        switch (instruction.getOpcode()) {
            case Opcodes.GETSTATIC -> step.push(type.getSize(), List.of(), () -> constant(step, instruction));
            case Opcodes.GETFIELD -> {
                Val object = frame.pop();
                step.push(type.getSize(), List.of(object), () -> read(step, object, instruction));
            }
            case Opcodes.PUTFIELD -> {
                List<Val> operands = frame.pop(2);
                step.compute(1, List.of(operands.get(0)), () -> {
                    Unbuilt.refuseUseOf(operands.get(0));
                    write(step, operands.get(0), instruction, operands.get(1));
                    return Val.Poison.WORD;
                });
            }
            default -> {
                List<Val> operands = frame.pop(1);
                step.compute(1, operands, () -> {
                    throw new Unreadable(
                            "a write to the static field " + instruction.name
                                    + "; all processes would share it: make it a field of the process",
                            instruction.name);
                });
            }
        }
    }

    /** The field that the instruction names. */
    private static Field field(Step step, FieldInsnNode instruction, boolean isStatic) {
        Class<?> owner = step.load(instruction.owner);
        Field field = step.machine().files.field(owner, instruction.name, instruction.desc);
        if (Modifier.isStatic(field.getModifiers()) != isStatic) {
            throw new Unreadable(
                    "field " + field.getName() + " of "
                            + field.getDeclaringClass().getName() + " is " + (isStatic ? "not " : "")
                            + "static now; recompile both classes",
                    field.getName());
        }
        return field;
    }

    private static Val constant(Step step, FieldInsnNode instruction) {
        Field field = field(step, instruction, true);
        if (Assertions.isAnswer(field.getName(), field.getModifiers())) {
            return Val.bool(Target.ASSERTIONS_OFF);
        }
        if (PrintMethod.isStream(field)) {
            return PrintValues.SINK;
        }
        if (!Modifier.isFinal(field.getModifiers())) {
            throw new Unreadable(
                    "the static field " + instruction.name + " is not final, so it is not a constant",
                    instruction.name);
        }
        ClassFiles.initialise(field.getDeclaringClass());
        step.machine().reproducible.requireInitialised(field.getDeclaringClass(), step.site());
        Val value = step.machine().constants.read(field, null);
        if (value instanceof Val.Live && ClassFiles.isOfJdk(field.getDeclaringClass()) && !PrintMethod.isLevel(field)) {
            throw Suggestions.unknown(field.getDeclaringClass(), instruction.name);
        }
        if (value instanceof Val.Live live && field.getType().isArray() && isOnlyRead(step, field)) {
            Datum array = step.machine()
                    .constants
                    .keyed(live.object(), live.object().getClass(), Set.of(Datum.Origin.FOREIGN));
            return array == null ? value : new Val.Data(array);
        }
        return value;
    }

    /** Whether the array is not public, no other initialiser reaches it, and its nest writes no array beside it. */
    private static boolean isOnlyRead(Step step, Field field) {
        for (ClassFiles.Code code :
                step.machine().files.nest(field.getDeclaringClass()).toList()) {
            List<AbstractInsnNode> all = List.of(code.method().instructions.toArray());
            boolean mayWrite = !code.method().name.equals("<clinit>")
                    && all.stream()
                            .anyMatch(it -> it.getOpcode() >= Opcodes.IASTORE && it.getOpcode() <= Opcodes.SASTORE);
            if (mayWrite
                    && !step.site().isIn(code)
                    && all.stream().anyMatch(it -> FieldLineLocator.uses(it, field, code))) {
                return false;
            }
        }
        Set<String> reached =
                MentionedConstants.ofInitialisers(step.machine().model.protocol, field.getDeclaringClass());
        // the JDK hands out the constants of an enum, so code need not name them
        return !Modifier.isPublic(field.getModifiers())
                && step.machine()
                        .reproducible
                        .holders(Constants.value(field, null))
                        .noneMatch(it -> it.isEnumConstant()
                                || reached.contains(it.getName() + Type.getDescriptor(it.getType())));
    }

    private static Val read(Step step, Val object, FieldInsnNode instruction) {
        Machine machine = step.machine();
        Call call = step.call(instruction.name, instruction.desc, List.of(object));
        Val target = machine.dereference(object, "." + instruction.name, call);
        if (target instanceof Val.Poison) {
            return target;
        }
        Field field = field(step, instruction, false);
        if (target instanceof Val.Process process) {
            if (machine.target.kind == Target.Kind.CLAIM) {
                // the constructor's own obligations assume the constraints, so a constraint cannot rely on them
                for (Definedness each : machine.model.inRange(process, field)) {
                    machine.target.require(each.kind(), each.closed(), each.what(), step.path(), step.site(), false);
                }
            }
            machine.counters.noteRead(instruction);
            return machine.model.read(process, field, step.frame().heap);
        }
        if (target instanceof Val.Allocated allocated) {
            return step.frame()
                    .heap
                    .getOrDefault(new OfAllocated(allocated.number(), instruction.name), Val.Unset.UNSET);
        }
        if (Casts.isHelper(target)) {
            return machine.iteration.access(call.with(List.of(target)), field);
        }
        if (target instanceof Val.Live live) {
            return live(machine, live.object(), field);
        }
        if (target.datum() instanceof Datum.Product product) {
            return component(product, field);
        }
        if (target.datum() instanceof Datum.Atom atom && atom.type().isEnum()) {
            return ofConstants(machine, atom, field);
        }
        throw new Unreadable("field " + instruction.name + " of " + Describe.kind(target), instruction.name);
    }

    private static Val live(Machine machine, Object object, Field field) {
        if (!Modifier.isFinal(field.getModifiers())) {
            throw new Unreadable(
                    "field " + field.getName() + " of "
                            + field.getDeclaringClass().getName() + " is not final, so it is not a constant",
                    field.getName());
        }
        Val value = machine.constants.read(field, object);
        if (value instanceof Val.Process && machine.target.kind == Target.Kind.CLAIM) {
            throw new Unreadable("a claim reaches a process through its round; move this method to the process");
        }
        boolean ofRound = object instanceof Round<?> && !(value instanceof Val.Process);
        if (ofRound && machine.roundsReadFields && !machine.model.parameters().isEmpty()) {
            throw new Unreadable(
                    "field " + field.getName() + " of round "
                            + object.getClass().getSimpleName()
                            + ", which may depend on the parameters; read it from the process",
                    field.getName());
        }
        return value;
    }

    private static Val component(Datum.Product product, Field field) {
        List<String> names = Stream.of(product.type().getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        Val value = new Val.Data(product.components().get(names.indexOf(field.getName())));
        return Constants.unboxed(value, field.getType());
    }

    /** A final field of an enum value: of one constant or another. */
    private static Val ofConstants(Machine machine, Datum.Atom atom, Field field) {
        machine.reproducible.requireInitialised(field.getDeclaringClass());
        Val result = null;
        Object[] constants = atom.type().getEnumConstants();
        for (int i = constants.length - 1; i >= 0; i--) {
            Val value = live(machine, constants[i], field);
            Term is = Terms.eq(atom.term(), Constants.enumConstant((Enum<?>) constants[i]));
            result = result == null ? value : Conditionals.join(is, value, result);
        }
        return result;
    }

    private static void write(Step step, Val object, FieldInsnNode instruction, Val value) {
        Machine machine = step.machine();
        Val converted = Convert.toDeclared(value, Type.getType(instruction.desc));
        if (object instanceof Val.Allocated allocated) {
            step.frame().heap.put(new OfAllocated(allocated.number(), instruction.name), converted);
            return;
        }
        if (Casts.isHelper(object.target())) {
            machine.iteration.access(
                    step.call(instruction.name, instruction.desc, List.of(object, converted)),
                    field(step, instruction, false));
            return;
        }
        if (!(object instanceof Val.Process process)) {
            throw new Unreadable(
                    "a write to field " + instruction.name + " of " + Describe.kind(object)
                            + "; only the fields of the process itself change",
                    instruction.name);
        }
        String forbidden = switch (machine.target.kind) {
            case SEND -> "send writes field %s; send reads the state, only update changes it";
            case OUTPUT -> "output() writes field %s; only update changes the state";
            case CLAIM -> "a claim writes field %s; claims look at the state and change nothing";
            default ->
                step.path().lambdas() > 0
                        ? "a lambda that is applied to several elements writes field %s; compute a value first, then write"
                        : null;
        };
        if (forbidden != null) {
            throw new Unreadable(forbidden.formatted(instruction.name), instruction.name);
        }
        machine.model.write(process, field(step, instruction, false), converted, step.frame().heap);
    }
}
