package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.Val;
import java.io.Serializable;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** Lambdas and method references: made by {@code invokedynamic} in code, and found in live objects. */
public final class Lambdas {
    private Lambdas() {}

    static void invokeDynamic(Step step, InvokeDynamicInsnNode instruction) {
        List<Val> arguments = step.frame().pop(Type.getArgumentTypes(instruction.desc).length);
        Type result = Type.getReturnType(instruction.desc);
        String bootstrap = instruction.bsm.getOwner();
        if (bootstrap.equals("java/lang/invoke/LambdaMetafactory")) {
            // what is captured may be poison; the lambda itself is not
            step.push(1, List.of(), () -> made(step.activation().code.owner(), instruction, arguments));
        } else if (bootstrap.equals("java/lang/runtime/SwitchBootstraps")) {
            step.push(
                    1, arguments, () -> Switches.select(step, arguments.get(0), arguments.get(1), instruction.bsmArgs));
        } else if (bootstrap.equals("java/lang/invoke/StringConcatFactory")) {
            Call call = step.call("+", instruction.desc, arguments);
            step.frame()
                    .push(step.computeWithPrints(
                            1, arguments, () -> step.machine().printing.concatenate(call)));
        } else {
            step.push(result.getSize(), arguments, () -> {
                throw new Unreadable("a construct that is compiled to a call of " + bootstrap.replace('/', '.'));
            });
        }
    }

    private static Val made(Class<?> caller, InvokeDynamicInsnNode instruction, List<Val> captured) {
        Object[] arguments = instruction.bsmArgs;
        Handle handle = (Handle) arguments[1];
        List<Class<?>> interfaces = new ArrayList<>();
        interfaces.add(ClassFiles.load(Type.getReturnType(instruction.desc).getInternalName(), caller));
        List<String> descriptors = new ArrayList<>(List.of(arguments[0].toString()));
        // altMetafactory adds flags, and then marker interfaces and bridges, each after their number
        if (arguments.length > 3 && ((Integer) arguments[3] & LambdaMetafactory.FLAG_SERIALIZABLE) != 0) {
            interfaces.add(Serializable.class);
        }
        for (int i = 4; i < arguments.length; i++) {
            if (arguments[i] instanceof Type bridge && bridge.getSort() == Type.METHOD) {
                descriptors.add(bridge.toString());
            } else if (arguments[i] instanceof Type marker) {
                interfaces.add(ClassFiles.load(marker.getInternalName(), caller));
            }
        }
        interfaces.forEach(type -> ClassFiles.above(type).forEach(ClassFiles::initialise));
        return new Val.Lambda(
                new Val.Handle(
                        handle.getTag(),
                        caller,
                        ClassFiles.load(handle.getOwner(), caller),
                        handle.getName(),
                        handle.getDesc()),
                captured,
                new Val.Shape(interfaces, instruction.name, descriptors, arguments[2].toString()));
    }

    /** The lambda behind a functional object that exists, if it is one whose code can be found. */
    static Optional<Val.Lambda> of(Object object, Constants constants) {
        if (!object.getClass().isHidden() && !object.getClass().isSynthetic()) {
            return Optional.empty();
        }
        SerializedLambda form;
        try {
            Method method = object.getClass().getDeclaredMethod("writeReplace");
            method.setAccessible(true);
            form = (SerializedLambda) method.invoke(object);
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        } catch (InvocationTargetException | IllegalAccessException e) {
            throw new Unreadable("a lambda whose code cannot be found: " + e);
        }
        List<Val> captured = new ArrayList<>();
        for (int i = 0; i < form.getCapturedArgCount(); i++) {
            captured.add(constants.of(form.getCapturedArg(i)));
        }
        Class<?> owner = ClassFiles.load(form.getImplClass(), object.getClass());
        Class<?> caller = ClassFiles.load(form.getCapturingClass(), object.getClass());
        Type[] parameters = Type.getArgumentTypes(form.getImplMethodSignature());
        int shift = ofClass(form.getImplMethodKind()) ? 0 : 1;
        for (int i = shift; i < captured.size(); i++) {
            captured.set(i, primitive(captured.get(i), parameters[i - shift]));
        }
        String name = form.getFunctionalInterfaceMethodName();
        List<String> descriptors = Arrays.stream(object.getClass().getDeclaredMethods())
                .filter(method -> method.getName().equals(name))
                .map(Type::getMethodDescriptor)
                .toList();
        return Optional.of(new Val.Lambda(
                new Val.Handle(
                        form.getImplMethodKind(),
                        caller,
                        owner,
                        form.getImplMethodName(),
                        form.getImplMethodSignature()),
                captured,
                new Val.Shape(
                        List.of(object.getClass().getInterfaces()),
                        name,
                        descriptors,
                        form.getInstantiatedMethodType())));
    }

    /** Captured primitives come in boxes. */
    private static Val primitive(Val value, Type type) {
        boolean isPrimitive = type.getSort() < Type.ARRAY;
        return isPrimitive ? Val.of(Numbers.term(value), Convert.primitive(type)) : value;
    }

    private static boolean ofClass(int tag) {
        return tag == Opcodes.H_INVOKESTATIC || tag == Opcodes.H_NEWINVOKESPECIAL;
    }

    /** The method of the functional interface that is not one of every object and has no body. */
    public static Method functional(Class<?> functional) {
        return Arrays.stream(functional.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()) && !Equality.isEquals(method))
                .findFirst()
                .orElseThrow();
    }

    /** What an object of the functional interface gives for the values, called as the library calls it. */
    public static Val apply(Call call, Class<?> functional, Val function, List<Val> values) {
        function.requireUsable();
        Val target = call.machine().dereference(function, call.name(), call);
        if (target instanceof Val.Poison) {
            return target;
        }
        if (!(target instanceof Val.Lambda || target instanceof Val.Live || target instanceof Val.Data)) {
            throw call.refusal("the function given to " + call.name() + " is " + Describe.kind(target));
        }
        Method method = functional(functional);
        List<Val> arguments = new ArrayList<>(List.of(target));
        arguments.addAll(values);
        return Invocations.ofObject(call.of(method.getName(), Type.getMethodDescriptor(method), arguments), functional);
    }

    /**
     * A call of the method named on the object of a lambda: of the lambda itself, or of a body that interfaces have.
     */
    static Val call(Call call, Val.Lambda lambda, Method named) {
        Val.Shape shape = lambda.shape();
        boolean runs = shape.name().equals(call.name()) && shape.descriptors().contains(call.descriptor());
        if (runs) {
            return run(call, lambda);
        }
        Method body = call.files()
                .defaulted(shape.interfaces(), named)
                .orElseThrow(() ->
                        call.refusal("a call of " + call.name() + " on a lambda, which has no such method of its own"));
        return Invocations.run(call, body);
    }

    private static Val run(Call call, Val.Lambda lambda) {
        Val.Handle handle = lambda.handle();
        boolean constructor = handle.tag() == Opcodes.H_NEWINVOKESPECIAL;
        List<Type> parameters = new ArrayList<>();
        if (!ofClass(handle.tag())) {
            parameters.add(Type.getType(handle.owner()));
        }
        parameters.addAll(List.of(Type.getArgumentTypes(handle.descriptor())));
        Type[] given = Type.getArgumentTypes(call.descriptor());
        Type[] instantiated = Type.getArgumentTypes(lambda.shape().instantiated());
        List<Val> arguments = new ArrayList<>(lambda.captured());
        for (int i = 0; i < given.length; i++) {
            Val value = cast(call, call.argument(i + 1), instantiated[i], handle.caller());
            arguments.add(call.adapted(value, instantiated[i], parameters.get(arguments.size())));
        }
        Val result = constructor ? constructed(call, handle, arguments) : invoked(call, handle, arguments);
        Type wanted = Type.getReturnType(call.descriptor());
        Type produced = constructor ? Type.getType(handle.owner()) : Type.getReturnType(handle.descriptor());
        if (result == null || produced.getSort() == Type.VOID || wanted.getSort() == Type.VOID) {
            return Val.Poison.WORD;
        }
        Val adapted = call.adapted(result, produced, wanted);
        return produced.equals(wanted) ? adapted : cast(call, adapted, wanted, handle.caller());
    }

    /** The argument or result as an instance of what the lambda was declared for. */
    private static Val cast(Call call, Val value, Type type, Class<?> caller) {
        return type.getSort() >= Type.ARRAY
                ? Casts.cast(call, value, ClassFiles.load(type.getInternalName(), caller))
                : value;
    }

    private static Val constructed(Call call, Val.Handle handle, List<Val> arguments) {
        Val.Allocated allocated = Construction.allocate(call.machine(), handle.owner());
        List<Val> all = new ArrayList<>(List.of(allocated));
        all.addAll(arguments);
        return Construction.constructed(call.of(handle.name(), handle.descriptor(), all), allocated);
    }

    private static Val invoked(Call call, Val.Handle handle, List<Val> arguments) {
        for (Val argument : arguments) {
            if (argument instanceof Val.Poison) {
                return argument;
            }
            if (!PrintValues.isOne(argument)) {
                argument.requireUsable();
            }
        }
        Call of = call.of(handle.name(), handle.descriptor(), arguments);
        Optional<Val> printed = Invocations.ofPrint(of, handle.owner(), handle.tag() == Opcodes.H_INVOKESTATIC);
        if (printed.isPresent()) {
            return printed.get();
        }
        return switch (handle.tag()) {
            case Opcodes.H_INVOKESTATIC -> Invocations.ofClass(of, handle.owner());
            case Opcodes.H_INVOKESPECIAL -> Invocations.special(of, handle.caller(), handle.owner());
            default -> Invocations.ofObject(of, handle.owner());
        };
    }
}
