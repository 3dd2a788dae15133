package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Suggestions;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.library.LibraryMethodTrait;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Reads calls: by the built-in meanings of the API and the JDK, or else by reading the method that runs. */
final class Invocations {
    private Invocations() {}

    static void invoke(Step step, MethodInsnNode instruction) {
        StackFrame frame = step.frame();
        boolean isStatic = instruction.getOpcode() == Opcodes.INVOKESTATIC;
        int count = Type.getArgumentTypes(instruction.desc).length + (isStatic ? 0 : 1);
        List<Val> arguments = frame.pop(count);
        Type result = Type.getReturnType(instruction.desc);
        if (instruction.name.equals("<init>") && arguments.get(0).equals(PrintValues.BUILDER)) {
            step.computeWithPrints(1, arguments, () -> value(step, instruction, arguments));
            return;
        }
        if (instruction.name.equals("<init>")) {
            step.compute(1, arguments, () -> Construction.construct(step, instruction, arguments));
            if (arguments.get(0) instanceof Val.Allocated made && !made.type().isRecord()) {
                // it is still there after an error in an argument
                frame.replace(made, Val.Poison.WORD);
            }
            return;
        }
        if (arguments.contains(Val.Poison.WORD) && arguments.get(0) == Val.Given.OUTBOX) {
            // something is sent; after the error it is not known what
            frame.heap.put(StackFrame.Sent.ADDRESSED, Val.bool(Var.fresh("unknown", Sort.BOOL)));
            frame.heap.put(StackFrame.Sent.MESSAGE, Val.Poison.WORD);
        }
        Val value = step.computeWithPrints(
                Math.max(1, result.getSize()), arguments, () -> value(step, instruction, arguments));
        if (result.getSort() != Type.VOID) {
            frame.push(value);
        }
    }

    private static Val value(Step step, MethodInsnNode instruction, List<Val> arguments) {
        Call call = step.call(instruction.name, instruction.desc, arguments);
        Class<?> caller = step.activation().code.owner();
        Class<?> owner = ClassFiles.load(instruction.owner, caller);
        Optional<Val> printed = ofPrint(call, owner, instruction.getOpcode() == Opcodes.INVOKESTATIC);
        if (printed.isPresent()) {
            return printed.get();
        }
        if (owner.isArray() && instruction.name.equals("clone")) {
            return step.machine().iteration.access(call);
        }
        if (ClassFiles.isModel(caller) && instruction.name.equals("equals") && owner == Object.class) {
            return Val.bool(Equality.equal(call, call.nonNull(0), call.argument(1)));
        }
        Val result = switch (instruction.getOpcode()) {
            case Opcodes.INVOKESTATIC -> ofClass(call, owner);
            case Opcodes.INVOKESPECIAL -> special(call, caller, owner);
            default -> ofObject(call, owner);
        };
        return result == null ? Val.Poison.WORD : result;
    }

    /** The result of a print. Any other call can take a value that serves only for printing if its code is read. */
    static Optional<Val> ofPrint(Call call, Class<?> owner, boolean isStatic) {
        Optional<Val> printed = call.machine().printing.read(call, owner, isStatic);
        if (printed.isEmpty()
                && call.arguments().stream().anyMatch(PrintValues::isOne)
                && !isRead(call, owner, isStatic)) {
            call.arguments().forEach(Val::requireUsable);
        }
        return printed;
    }

    private static boolean isRead(Call call, Class<?> owner, boolean isStatic) {
        if (!isStatic && PrintValues.isOne(call.argument(0))) {
            return false;
        }
        if (!isStatic && call.argument(0) instanceof Val.Lambda lambda) {
            return lambda.shape().name().equals(call.name());
        }
        Method named = call.files().method(owner, call.name(), call.descriptor());
        Class<?> declaring = named.getDeclaringClass();
        return !ClassFiles.isOfJdk(declaring)
                && !ClassFiles.isOurs(declaring)
                && !ClassFiles.isModel(declaring)
                && !Modifier.isAbstract(named.getModifiers())
                && !Equality.isEquals(named);
    }

    /** A static method. */
    static Val ofClass(Call call, Class<?> owner) {
        Method method = call.files().method(owner, call.name(), call.descriptor());
        requireStatic(method, true);
        requireRow(method);
        Optional<Meaning> meaning = call.machine()
                .iteration
                .meaning(call, method)
                .or(() -> call.machine().meaning(method));
        if (meaning.isPresent()) {
            return meaning.get().of(call);
        }
        if (method.isSynthetic() && call.name().startsWith("$SWITCH_TABLE$")) {
            return call.machine().constants.table(method);
        }
        if (ClassFiles.isOfJdk(method.getDeclaringClass())) {
            throw Suggestions.unknown(method.getDeclaringClass(), call.name());
        }
        return call.inline(call.files().code(method));
    }

    private static void requireRow(Method method) {
        Class<?> owner = method.getDeclaringClass();
        // a private one is a lambda in a default method of a function
        if (LibraryMethodLookup.covers(owner)
                && !Modifier.isPrivate(method.getModifiers())
                && LibraryMethodLookup.row(method)
                        .filter(row -> !row.is(LibraryMethodTrait.UNREAD))
                        .isEmpty()) {
            throw Suggestions.unknown(owner, method.getName());
        }
    }

    private static void requireStatic(Method method, boolean isStatic) {
        if (Modifier.isStatic(method.getModifiers()) != isStatic) {
            throw new Unreadable(
                    "a call of " + method.getName() + ", which is " + (isStatic ? "not " : "") + "static in "
                            + method.getDeclaringClass().getName() + " now; recompile both classes",
                    method.getName());
        }
    }

    /** A method that is named for the class or interface, of the object that is the first argument. */
    static Val ofObject(Call call, Class<?> owner) {
        Machine machine = call.machine();
        Method named = machine.files.method(owner, call.name(), call.descriptor());
        requireStatic(named, false);
        Val receiver = machine.dereference(call.argument(0), call.name(), call);
        if (receiver instanceof Val.Poison) {
            return receiver;
        }
        return ofObject(on(call, receiver), receiver, named);
    }

    private static Call on(Call call, Val receiver) {
        List<Val> arguments = new ArrayList<>(call.arguments());
        arguments.set(0, receiver);
        return call.with(arguments);
    }

    /** The method named, of the object that is not null. */
    private static Val ofObject(Call call, Val receiver, Method named) {
        Optional<Meaning> iterating = call.machine().iteration.meaning(call, named);
        if (iterating.isPresent()) {
            requireRow(named);
            return iterating.get().of(call);
        }
        if (Modifier.isPrivate(named.getModifiers())) {
            return run(call, named);
        }
        if (receiver.datum() instanceof Datum.Choice choice) {
            Alternatives alternatives = new Alternatives();
            for (Datum.Case each : choice.cases()) {
                Val content = new Val.Data(each.content());
                alternatives.when(each.guard(), inner -> ofObject(on(inner, content), content, named));
            }
            return alternatives.of(call);
        }
        if (receiver instanceof Val.Lambda lambda) {
            return Lambdas.call(call, lambda, named);
        }
        if (receiver.datum() instanceof Datum.Atom atom && atom.type().isEnum()) {
            return ofEnum(call, atom, named);
        }
        Class<?> type = Casts.given(receiver) != null ? null : Casts.known(call.machine(), receiver);
        if (type == null) {
            return open(call, receiver, named);
        }
        if (!named.getDeclaringClass().isAssignableFrom(type)) {
            throw call.refusal("a call of " + call.name() + " on " + Describe.kind(receiver) + ", which is no "
                    + named.getDeclaringClass().getSimpleName());
        }
        return run(call, call.files().selected(type, named));
    }

    /** Of an object whose class is not known, the methods whose meaning every class keeps to. */
    private static Val open(Call call, Val receiver, Method named) {
        boolean kept = call.machine().meaning(named).isPresent() || ClassFiles.isOfJdk(named.getDeclaringClass());
        if (!kept) {
            throw call.refusal("a call of " + call.name() + " on " + Describe.kind(receiver)
                    + ", which may be a subclass, so the method that runs is unknown");
        }
        return run(call, named);
    }

    /** On an enum value: of one constant or another, each of which may have a method of its own. */
    private static Val ofEnum(Call call, Datum.Atom atom, Method named) {
        ClassFiles files = call.files();
        Map<Object, Method> methods = new LinkedHashMap<>();
        for (Object constant : atom.type().getEnumConstants()) {
            methods.put(constant, files.selected(constant.getClass(), named));
        }
        if (methods.values().stream().distinct().count() == 1) {
            return run(call, methods.values().iterator().next());
        }
        Alternatives alternatives = new Alternatives();
        methods.forEach((constant, method) -> {
            Term term = Constants.enumConstant((Enum<?>) constant);
            Val single = Val.of(term, atom.type());
            alternatives.when(Terms.eq(atom.term(), term), inner -> run(on(inner, single), method));
        });
        return alternatives.of(call);
    }

    /** {@code super.method(…)}, or a private method. */
    static Val special(Call call, Class<?> caller, Class<?> owner) {
        Method method = call.files().special(caller, owner, call.name(), call.descriptor());
        Val receiver = call.machine().dereference(call.argument(0), call.name(), call);
        return receiver instanceof Val.Poison ? receiver : run(on(call, receiver), method);
    }

    /** Runs exactly this method; the receiver is not null. */
    static Val run(Call call, Method method) {
        requireRow(method);
        if (Equality.isEquals(method)) {
            return Val.bool(Equality.equals(call, method));
        }
        Class<?> owner = method.getDeclaringClass();
        // what functions of the JDK make of each other is written in terms of their one method, and can be read
        boolean jdk = ClassFiles.isOfJdk(owner) && owner.getPackage() != Function.class.getPackage();
        if (jdk && Equality.isComparison(method)) {
            return Equality.compared(call, call.argument(0), call.nonNull(1));
        }
        Optional<Meaning> meaning = call.machine().meaning(method);
        if (meaning.isPresent()) {
            return meaning.get().of(call);
        }
        if (jdk || Modifier.isAbstract(method.getModifiers())) {
            throw Suggestions.unknown(method.getDeclaringClass(), call.name());
        }
        return call.inline(call.files().code(method));
    }
}
