package dev.earshot.verifier.bytecode.purity;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Lines;
import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.library.LibraryMethodRow;
import dev.earshot.verifier.bytecode.library.LibraryMethodTrait;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Checks that {@code output} and {@code enough}, which engines call any number of times, have no side effects. Code
 * that is read as logic writes nothing, since the reader refuses writes. For other code, this class inspects every
 * instruction of every method that may be called, and refuses anything not known to be free of side effects.
 *
 * <p>Such code can then reach only data, the process, its rounds, and objects that it creates; reading any other object
 * from a field is refused. The methods that the JDK and the model may call on an object are inspected with its class.
 */
public final class Purity {
    private static final String RULE = "; it may be called any number of times, so it must have no side effects";

    private final ClassFiles files;
    private final Refusals refusals;
    private final Predicate<Field> isState;
    private final Class<?> process;

    private final String what;
    private final Receivers receivers;
    private final Set<Object> seen = new HashSet<>();
    private final Deque<ClassFiles.Code> open = new ArrayDeque<>();
    private final ReachableObjectClasses known;
    /** The refusals of the calls that are harmless only if the class of every object is known. */
    private final List<Runnable> dispatched = new ArrayList<>();

    /** Where each method of a library is first called. */
    private final Map<ClassFiles.Code, Site> callers = new HashMap<>();

    private boolean compares;
    private Site site;

    /**
     * For one method of an object.
     *
     * @param isState whether a field is one of the state, which holds data
     * @param process the class of the processes
     * @param root the class of the object on which the method is called
     * @param what what refusals call the method
     */
    public Purity(
            ClassFiles files,
            Refusals refusals,
            Predicate<Field> isState,
            Class<?> process,
            Class<?> root,
            String what) {
        this.files = files;
        this.refusals = refusals;
        this.isState = isState;
        this.process = process;

        this.what = what;
        this.receivers = new Receivers(process, root);
        this.known = new ReachableObjectClasses(receivers, process, root);
        meets(process);
        meets(root);
    }

    /** Refuses the method if it may change something. */
    public void require(ClassFiles.Code method) {
        open(method);
        while (!open.isEmpty()) {
            look(open.remove());
            known.classes.forEach(this::meets);
            if (compares && open.isEmpty()) {
                known.classes.forEach(this::compared);
            }
        }
        if (known.isIncomplete) {
            dispatched.forEach(Runnable::run);
        }
    }

    private void compared(Class<?> type) {
        Receivers.calledBack(files, type, true).forEach(method -> open(files.code(method)));
        Receivers.keyMethods(files, type).forEach(this::open);
    }

    private void open(ClassFiles.Code code) {
        if (seen.add(code.method())) {
            open.add(code);
            if (refusals.isOfLibrary(code.owner())) {
                callers.put(code, site);
            }
        }
    }

    /** Looks at what the JDK and the model may call on an object of the class. */
    private void meets(Class<?> type) {
        if (seen.add(type)) {
            known.classes.add(type);
            Receivers.calledBack(files, type, false).forEach(method -> open(files.code(method)));
        }
    }

    private void look(ClassFiles.Code code) {
        Lines.sites(code, callers.get(code)).forEach((instruction, at) -> {
            site = at;
            try {
                look(code, instruction);
            } catch (Unreadable problem) {
                refusals.add(site, problem);
            }
        });
    }

    private void look(ClassFiles.Code code, AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof FieldInsnNode field) {
            look(code, field);
        } else if (instruction instanceof MethodInsnNode call) {
            called(code, call.owner, call.name, call.desc, opcode);
        } else if (instruction instanceof InvokeDynamicInsnNode call) {
            look(code, call);
        } else if (instruction instanceof TypeInsnNode type && opcode == Opcodes.CHECKCAST) {
            cast(Type.getObjectType(type.desc), code);
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            throw new Unreadable(what + " writes to an array" + RULE);
        }
    }

    private void look(ClassFiles.Code code, FieldInsnNode instruction) {
        boolean writes = instruction.getOpcode() == Opcodes.PUTFIELD || instruction.getOpcode() == Opcodes.PUTSTATIC;
        Class<?> owner = ClassFiles.load(instruction.owner, code.owner());
        Field field = files.field(owner, instruction.name, instruction.desc);
        int modifiers = field.getModifiers();
        // the final fields of an object that is new are written by its constructor
        boolean begins = Modifier.isFinal(modifiers)
                && !Modifier.isStatic(modifiers)
                && code.method().name.equals("<init>")
                && owner == code.owner();
        if (writes && !begins) {
            throw new Unreadable(what + " writes field " + field.getName() + RULE, field.getName());
        }
        if (!writes && Modifier.isStatic(modifiers) && !Modifier.isFinal(modifiers)) {
            throw new Unreadable(
                    what + " reads the static field " + field.getName() + ", which is not final", field.getName());
        }
        requireUnchanging(Type.getType(instruction.desc), "field " + field.getName());
        boolean isOfProcess = Round.class.isAssignableFrom(field.getDeclaringClass())
                && !Modifier.isStatic(modifiers)
                && field.getType() == process;
        boolean isKnown = isState.test(field)
                || isOfProcess
                || field.isSynthetic()
                || ClassFiles.isOfJdk(field.getDeclaringClass());
        // the type of any other field is part of the type that leads to its object
        boolean isRoot = Modifier.isStatic(modifiers)
                || Enum.class.isAssignableFrom(owner)
                || Receivers.isProcessOrRound(field.getDeclaringClass());
        if (!writes && !isKnown && (isRoot || !LibraryMethodLookup.isContainer(field.getType()))) {
            requireData(Type.getType(instruction.desc), code, "the object in field " + field.getName());
        }
        if (!writes && isRoot && !ClassFiles.isOfJdk(field.getDeclaringClass())) {
            known.add(field.getGenericType(), isState.test(field) || ReachableObjectClasses.holdsData(field));
        }
    }

    /** Looks at an object that is found out to be of a type: one that is made here, data, or a process or round. */
    private void cast(Type type, ClassFiles.Code code) {
        requireUnchanging(type, "a cast");
        Class<?> of = type.getSort() == Type.OBJECT ? ClassFiles.load(type.getInternalName(), code.owner()) : null;
        if (of == null || (of.isInterface() && !LibraryMethodLookup.isContainer(of))) {
            requireData(type, code, "an object");
        } else {
            receivers.classes(of).forEach(this::meets);
        }
    }

    /** Refuses what may have been made elsewhere and changes when it is used. */
    private void requireUnchanging(Type type, String where) {
        if (Receivers.isChanging(type)) {
            throw new Unreadable(what + " uses the " + ClassFiles.simpleName(type) + " of " + where
                    + ", which is shared and changes when it is used; create one locally");
        }
    }

    /** Refuses an object of a type that leaves open what code it runs. */
    private void requireData(Type type, ClassFiles.Code code, String object) {
        if (isClosed(type)) {
            return;
        }
        Class<?> of = type.getSort() == Type.OBJECT ? ClassFiles.load(type.getInternalName(), code.owner()) : null;
        if (of == null || !receivers.isData(of)) {
            throw new Unreadable(what + " uses " + object + " of type " + ClassFiles.simpleName(type)
                    + ", which may run unknown code; use the state and what was received, or write a method instead");
        }
        receivers.classes(of).forEach(this::meets);
    }

    /** Whether what is of the type runs no code of others, and stays as it is, since no array is written. */
    private static boolean isClosed(Type type) {
        return LibraryMethodLookup.isValue(type) || type.getDescriptor().matches("\\[.|Ldev/earshot/specs/Pid(Set)?;");
    }

    private void look(ClassFiles.Code code, InvokeDynamicInsnNode call) {
        String bootstrap = call.bsm.getOwner();
        if (bootstrap.equals("java/lang/invoke/LambdaMetafactory")) {
            References.defaults(call, code).forEach(this::runs);
            look(code, References.callOf((Handle) call.bsmArgs[1]));
        } else if (bootstrap.equals("java/lang/invoke/StringConcatFactory")) {
            for (Type part : Type.getArgumentTypes(call.desc)) {
                requireClosed(part, "builds a string from");
            }
        } else if (bootstrap.equals("java/lang/runtime/ObjectMethods")) {
            for (Object argument : call.bsmArgs) {
                if (argument instanceof Handle component && call.name.equals("toString")) {
                    requireClosed(Type.getType(component.getDesc()), call.name + " is called on");
                } else if (argument instanceof Handle component && !isClosed(Type.getType(component.getDesc()))) {
                    requireHarmless(Object.class, "equals", "(Ljava/lang/Object;)Z", Opcodes.INVOKEVIRTUAL);
                }
            }
        } else if (!bootstrap.equals("java/lang/runtime/SwitchBootstraps")) {
            throw new Unreadable(what + " has a construct that compiles to a call of " + bootstrap.replace('/', '.')
                    + ", which is not supported");
        }
    }

    private void requireClosed(Type type, String use) {
        if (!isClosed(type)) {
            throw new Unreadable(what + ": " + use + " an object of type " + ClassFiles.simpleName(type)
                    + ", which may run any code; use numbers, booleans and strings");
        }
    }

    private void called(ClassFiles.Code from, String internalOwner, String name, String descriptor, int opcode) {
        if (internalOwner.startsWith("[")) {
            return;
        }
        Class<?> owner = ClassFiles.load(internalOwner, from.owner());
        if (ClassFiles.isOfLibrary(owner)) {
            requireHarmless(owner, name, descriptor, opcode);
        } else if (name.equals("<init>")) {
            meets(owner);
            open(files.constructor(owner, descriptor));
        } else if (opcode == Opcodes.INVOKESPECIAL) {
            runs(files.special(from.owner(), owner, name, descriptor));
        } else {
            Method named = files.method(owner, name, descriptor);
            if (opcode == Opcodes.INVOKESTATIC) {
                runs(named);
                return;
            }
            boolean isFixed = Modifier.isPrivate(named.getModifiers()) || Modifier.isFinal(named.getModifiers());
            List<Class<?>> classes = isFixed ? List.of(owner) : receivers.classes(owner);
            if (classes.isEmpty()) {
                throw new Unreadable(
                        what + " calls " + owner.getSimpleName() + "." + named.getName()
                                + ", and which method runs is not known; make the class final",
                        named.getName());
            }
            classes.forEach(type -> runs(isFixed ? named : files.selected(type, named)));
        }
    }

    private void runs(Method method) {
        Class<?> owner = method.getDeclaringClass();
        if (ClassFiles.isOfLibrary(owner)) {
            requireHarmless(owner, method.getName(), Type.getMethodDescriptor(method), Opcodes.INVOKESPECIAL);
        } else {
            open(files.code(method));
        }
    }

    private void requireHarmless(Class<?> owner, String name, String descriptor, int opcode) {
        if ((owner == RoundProcess.class && name.equals("coin"))
                || (owner == Mailbox.class && name.equals("commonCoin"))) {
            throw new Unreadable(what + " tosses a coin" + RULE + ": toss it in update and keep the outcome", name);
        }
        Unreadable unknown = new Unreadable(
                what + " calls " + owner.getSimpleName() + "." + name
                        + ", which may have side effects; read only the state and the received messages",
                name);
        if (ClassFiles.isOfModel(owner)
                && owner.isAnnotationPresent(FunctionalInterface.class)
                && (name.matches("negate|and|or")
                        || Modifier.isAbstract(
                                files.method(owner, name, descriptor).getModifiers()))) {
            // a function of the model is a lambda that is inspected where it is made
            return;
        }
        LibraryMethodRow row = LibraryMethodLookup.row(owner, name, descriptor, opcode == Opcodes.INVOKESTATIC)
                .filter(it -> LibraryMethodLookup.covers(owner)
                        && !it.is(LibraryMethodTrait.CHANGES)
                        && !it.is(LibraryMethodTrait.OPEN))
                .orElseThrow(() -> unknown);
        compares |= row.is(LibraryMethodTrait.COMPARES);
        boolean isVirtual = (opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE)
                && !Modifier.isFinal(owner.getModifiers()
                        | files.method(owner, name, descriptor).getModifiers());
        if (row.is(LibraryMethodTrait.COMPARES)
                || isVirtual
                || descriptor.matches(".*java/util/(Collection|Set|Map|List);.*\\).*")) {
            Site at = site;
            dispatched.add(() -> refusals.add(at, unknown));
        }
    }
}
