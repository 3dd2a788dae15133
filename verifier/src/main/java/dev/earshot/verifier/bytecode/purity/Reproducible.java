package dev.earshot.verifier.bytecode.purity;

import static dev.earshot.verifier.bytecode.purity.ReproducibilityRules.changing;

import dev.earshot.specs.Global;
import dev.earshot.specs.engine.loading.SpecificationLookup;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Lines;
import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.library.LibraryMethodRow;
import dev.earshot.verifier.bytecode.library.LibraryMethodTrait;
import dev.earshot.verifier.bytecode.library.PrintMethod;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Checks that code which has run already would give the same result in every other run: constructors of the process,
 * static initialisers, and the specification. Their results are read from live objects, so they must not depend on
 * randomness, time, the environment, class loading order, or counters.
 *
 * <p>All methods that such code can call are inspected. For virtual calls, that covers every class that the code
 * instantiates. Recursion may exhaust the stack of another machine; since nothing is caught, there is then no constant
 * and no run.
 */
public final class Reproducible {
    private record Task(ClassFiles.Code code, Site caller) {}

    /** A call that is dispatched, with where it is. */
    private record Dispatched(Method named, ClassFiles.Code from, Site at) {}

    private final ClassFiles files;
    private final Refusals refusals;
    private final Set<Object> seen = new HashSet<>();
    private final Deque<Task> open = new ArrayDeque<>();
    /** Each class of which objects are made, with the code that makes them. */
    private final Map<Class<?>, Set<ClassFiles.Code>> made = new LinkedHashMap<>();

    private final List<Dispatched> dispatched = new ArrayList<>();
    private final Initialisers initialisers = new Initialisers();
    private final StoredLambdas lambdas = new StoredLambdas();
    private final HashOrderTaint tables = new HashOrderTaint();
    private final StaticFieldCheck statics = new StaticFieldCheck();
    /** What is being looked at; null at first. */
    private ClassFiles.Code current;

    private boolean asksForNames;
    private boolean asksForClasses;

    public Reproducible(ClassFiles files, Refusals refusals) {
        this.files = files;
        this.refusals = refusals;
    }

    /** The constructors of the process, and the specifications of its class and superclasses. */
    public void requireOf(Class<?> process) {
        makes(process);
        constructors(process);
        SpecificationLookup.all(process).forEach(this::specification);
        finish();
    }

    private void specification(Class<?> type) {
        makes(type);
        constructors(type);
        add(files.code(type, "specify", "(Ldev/earshot/specs/Spec;)V"), null);
    }

    private void makes(Class<?> type) {
        if (Global.class.isAssignableFrom(type)) {
            throw changing("a global state of your own, on which claims can be run,");
        }
        Set<ClassFiles.Code> makers = made.computeIfAbsent(type, each -> new LinkedHashSet<>());
        if (current != null) {
            makers.add(current);
        }
    }

    private void constructors(Class<?> type) {
        for (var constructor : type.getDeclaredConstructors()) {
            add(files.constructor(type, Type.getConstructorDescriptor(constructor)), null);
        }
    }

    /** What is computed when the class is initialised. */
    public void requireInitialised(Class<?> type) {
        initialised(type, null);
        finish();
    }

    /** The same where the code at the site uses the class. A library's refusals are reported there. */
    public void requireInitialised(Class<?> type, Site use) {
        initialised(type, refusals.isOfLibrary(type) ? use : null);
        finish();
    }

    /** The static fields of the inspected classes through which code may get the array. */
    public Stream<Field> holders(Object array) {
        return statics.holders(array);
    }

    /** Looks at the static initialisers that a use of the class may run: its own, and those of what it is made from. */
    private void initialised(Class<?> type, Site caller) {
        Optional<ClassFiles.Code> own = isRead(type) ? files.initialiser(type) : Optional.empty();
        for (Class<?> above : ClassFiles.above(type)) {
            Optional<ClassFiles.Code> code = isRead(above) ? files.initialiser(above) : Optional.empty();
            code.ifPresent(initialiser -> add(initialiser, caller));
            code.filter(initialiser -> above != type)
                    .ifPresent(initialiser -> own.ifPresent(first -> initialisers.leads(first, initialiser)));
        }
    }

    /** Whether the class is an author's: not of the JDK, and not of the library. */
    private static boolean isRead(Class<?> type) {
        return !type.isArray() && !ClassFiles.isOfLibrary(type);
    }

    private void add(ClassFiles.Code code, Site caller) {
        initialisers.leads(current, code);
        if (seen.add(code)) {
            open.add(new Task(code, caller));
        }
    }

    private void finish() {
        boolean hasNewCode = !open.isEmpty();
        while (!open.isEmpty()) {
            Task task = open.remove();
            current = task.code();
            Lines.sites(task.code(), task.caller()).forEach((instruction, site) -> {
                try {
                    look(instruction, task.code(), site);
                } catch (Unreadable problem) {
                    refusals.add(site, problem);
                }
            });
            current = null;
            if (open.isEmpty()) {
                dispatch();
                lookAtCalledLambdas();
            }
        }
        for (ClassFiles.Code code : initialisers.entangled()) {
            refusals.add(
                    code.start(),
                    changing(
                            "a field of a class that uses another one, which uses the first, before both are initialised,"));
        }
        if (hasNewCode) {
            tables.requireHarmless(files, made.keySet(), refusals);
        }
        if (hasNewCode && refusals.mark() == 0) {
            statics.requireUnchanging(refusals);
        }
    }

    private void lookAtCalledLambdas() {
        for (var due = lambdas.due(); !due.isEmpty(); due = lambdas.due()) {
            for (StoredLambdas.Lambda lambda : due) {
                current = lambda.code();
                try {
                    lambda(lambda.instruction(), lambda.code(), lambda.site());
                } catch (Unreadable problem) {
                    refusals.add(lambda.site(), problem);
                }
            }
            // a method reference is a call that has no code of its own to be opened
            dispatch();
        }
    }

    private void look(AbstractInsnNode instruction, ClassFiles.Code code, Site site) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof MethodInsnNode call) {
            called(call, code, site);
        } else if (instruction instanceof InvokeDynamicInsnNode dynamic) {
            dynamic(dynamic, code, site);
        } else if (instruction instanceof FieldInsnNode field) {
            field(field, code, site);
        } else if (instruction instanceof TypeInsnNode type && opcode == Opcodes.CHECKCAST) {
            ReproducibilityRules.requireUnchanging(
                    Type.getObjectType(type.desc), ReproducibilityRules.isOfClone(type) ? null : "a cast");
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE && opcode != Opcodes.AASTORE
                || opcode == Opcodes.AALOAD) {
            if (!code.method().name.equals("<clinit>")
                    && !ReproducibilityRules.isOfEnum(code)
                    && !(opcode != Opcodes.AALOAD
                            && code.method().name.equals("<init>")
                            && ReproducibilityRules.isOfProcess(code.owner()))) {
                throw changing("an array that is " + (opcode == Opcodes.AALOAD ? "read" : "written"), "[");
            }
        } else if (opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) {
            if (!References.areOwn(instruction, code)) {
                throw changing("== on boxed values, strings or other library objects", "==", "!=");
            }
        } else if (instruction instanceof LabelNode label) {
            ReproducibilityRules.requireUncaught(label, code);
        } else if (instruction instanceof LdcInsnNode literal) {
            literal(literal.cst, code, site);
        }
    }

    private void literal(Object value, ClassFiles.Code code, Site site) {
        if (value instanceof ConstantDynamic computed) {
            throw changing(
                    "a call of " + computed.getBootstrapMethod().getOwner().replace('/', '.'));
        }
        if (value instanceof Type type && type.getSort() == Type.OBJECT) {
            Class<?> named = ClassFiles.load(type.getInternalName(), code.owner());
            // Enum.valueOf initialises the class that it is given
            if (named.isEnum() && !named.isAssignableFrom(code.owner())) {
                initialised(named, site);
            }
        }
    }

    private void called(MethodInsnNode call, ClassFiles.Code code, Site site) {
        if (InitialiserPrints.isHarmless(call)) {
            if (call.getOpcode() != Opcodes.INVOKESTATIC
                    && Loggers.isType(Type.getObjectType(call.owner).getClassName())) {
                // the logger may be the author's own
                dispatched.add(new Dispatched(
                        files.method(ClassFiles.load(call.owner, code.owner()), call.name, call.desc), code, site));
            }
            return;
        }
        if (Loggers.isType(Type.getObjectType(call.owner).getClassName())) {
            throw new Unreadable(
                    "a constructor or initialiser may only print or log one string or number at a time; move this line to init",
                    call.name);
        }
        // compilers name the type at hand where they call the final method of Object
        boolean asksForClass = call.name.equals("getClass") && call.desc.equals("()Ljava/lang/Class;");
        Class<?> owner = asksForClass ? Object.class : ClassFiles.load(call.owner, code.owner());
        if (!isRead(owner)) {
            if (ApiPurityRules.FUNCTIONS.contains(owner)) {
                throw changing("a call of a claim or condition", call.name);
            }
            requireLiteral(owner, call.name);
            if (Assertions.isQuestion(call, code) || (owner.isArray() && call.name.equals("clone"))) {
                return;
            }
            if (ClassFiles.isOfJdk(owner)) {
                LibraryMethodRow row = requireSame(
                        owner,
                        call.name,
                        LibraryMethodLookup.row(owner, call.name, call.desc, call.getOpcode() == Opcodes.INVOKESTATIC));
                if (LibraryMethodLookup.isCollection(owner) && owner.isAssignableFrom(code.owner())) {
                    throw changing("a subclass of " + owner.getSimpleName());
                }
                tables.called(row, owner, call, site);
                statics.called(row);
            }
            if (ClassFiles.isOfModel(owner)) {
                ofModel(owner, call, code, site);
            }
            boolean isDispatched =
                    call.getOpcode() == Opcodes.INVOKEINTERFACE || call.getOpcode() == Opcodes.INVOKEVIRTUAL;
            if (isDispatched) {
                dispatched.add(new Dispatched(files.method(owner, call.name, call.desc), code, site));
            }
            return;
        }
        initialised(owner, site);
        if (call.name.equals("<init>")) {
            if (!Modifier.isAbstract(owner.getModifiers())) {
                makes(owner);
            }
            add(files.constructor(owner, call.desc), site);
            return;
        }
        Method named = call.getOpcode() == Opcodes.INVOKESPECIAL
                ? files.special(code.owner(), owner, call.name, call.desc)
                : files.method(owner, call.name, call.desc);
        runs(named, site);
        if (!Modifier.isStatic(named.getModifiers())) {
            dispatched.add(new Dispatched(named, code, site));
        }
    }

    private static LibraryMethodRow requireSame(Class<?> owner, String name, Optional<LibraryMethodRow> row) {
        return row.filter(it -> !it.is(LibraryMethodTrait.VARIES))
                .orElseThrow(() -> changing(owner.getSimpleName() + "." + name, name));
    }

    private void ofModel(Class<?> owner, MethodInsnNode call, ClassFiles.Code code, Site site) {
        if (call.name.equals("<init>")) {
            if (!ApiPurityRules.isConstructible(owner)) {
                throw changing("a new " + owner.getSimpleName(), owner.getSimpleName());
            }
            return;
        }
        Method method = files.method(owner, call.name, call.desc);
        runs(method, site);
        ApiPurityRules.calledFunctions(method).forEach(function -> lambdas.called(function, call, code));
    }

    /** Names are asked for only where all classes are literals, which the virtual machine does not make. */
    private void requireLiteral(Class<?> owner, String method) {
        asksForNames |= owner == Class.class && method.endsWith("Name");
        asksForClasses |= owner == Object.class && method.equals("getClass");
        if (asksForNames && asksForClasses) {
            throw changing("getClass() beside the name of a class", "getClass", method);
        }
    }

    /** A method that a call may run. */
    private void runs(Method method, Site site) {
        Class<?> owner = method.getDeclaringClass();
        if (isRead(owner) && Modifier.isNative(method.getModifiers())) {
            throw changing("the native method " + method.getName(), method.getName());
        } else if (isRead(owner) && !Modifier.isAbstract(method.getModifiers())) {
            add(files.code(method), site);
        } else if (!isRead(owner) && !(ClassFiles.isOfModel(owner) && ApiPurityRules.isSame(method))) {
            requireSame(
                    owner,
                    method.getName(),
                    LibraryMethodLookup.row(method).filter(row -> LibraryMethodLookup.covers(owner)));
        }
    }

    /**
     * Looks at the methods that calls run on objects of the classes that are made, and that the JDK may call on them.
     */
    private void dispatch() {
        for (Dispatched call : List.copyOf(dispatched)) {
            current = call.from();
            for (Class<?> type : List.copyOf(made.keySet())) {
                if (call.named().getDeclaringClass().isAssignableFrom(type)) {
                    runs(files.selected(type, call.named()), call.at());
                }
            }
        }
        for (Class<?> type : List.copyOf(made.keySet())) {
            for (Method method : Receivers.calledBack(files, type, true)) {
                current = null;
                runs(method, null);
                // any holder of the object got it from the code that creates it
                for (ClassFiles.Code maker : made.get(type)) {
                    current = maker;
                    runs(method, null);
                }
            }
        }
        current = null;
    }

    private void dynamic(InvokeDynamicInsnNode instruction, ClassFiles.Code code, Site site) {
        String bootstrap = instruction.bsm.getOwner();
        if (bootstrap.equals("java/lang/invoke/LambdaMetafactory")) {
            if (!lambdas.keeps(new StoredLambdas.Lambda(instruction, code, site))) {
                lambda(instruction, code, site);
            }
        } else if (bootstrap.equals("java/lang/invoke/StringConcatFactory")) {
            for (Type part : Type.getArgumentTypes(instruction.desc)) {
                if (part.getSort() >= Type.ARRAY && !part.equals(Type.getType(String.class))) {
                    throw changing("converting an object to a string", "+");
                }
            }
        } else if (bootstrap.equals("java/lang/runtime/ObjectMethods")) {
            ofRecord(instruction, code, site);
        } else if (!bootstrap.equals("java/lang/runtime/SwitchBootstraps")) {
            throw changing("a call of " + bootstrap.replace('/', '.'));
        }
    }

    private void lambda(InvokeDynamicInsnNode instruction, ClassFiles.Code code, Site site) {
        for (Type kept : Type.getArgumentTypes(instruction.desc)) {
            ReproducibilityRules.requireUnchanging(kept, "a lambda");
        }
        References.defaults(instruction, code).forEach(method -> runs(method, site));
        called(References.callOf((Handle) instruction.bsmArgs[1]), code, site);
    }

    /** What the compiler writes for a record, which asks each component for the same. */
    private void ofRecord(InvokeDynamicInsnNode instruction, ClassFiles.Code code, Site site) {
        for (Object argument : instruction.bsmArgs) {
            if (argument instanceof Handle component && !instruction.name.equals("equals")) {
                Type type = Type.getType(component.getDesc());
                Class<?> of =
                        type.getSort() == Type.OBJECT ? ClassFiles.load(type.getInternalName(), code.owner()) : null;
                if (of != null && of.isRecord()) {
                    String descriptor =
                            "()" + Type.getReturnType(instruction.desc).getDescriptor();
                    runs(files.selected(of, instruction.name, descriptor), site);
                } else if (!LibraryMethodLookup.isValue(type)) {
                    throw changing(instruction.name + " of a record with a component of type " + type.getClassName());
                }
            }
        }
    }

    private void field(FieldInsnNode instruction, ClassFiles.Code code, Site site) {
        Class<?> owner = ClassFiles.load(instruction.owner, code.owner());
        Field field = files.field(owner, instruction.name, instruction.desc);
        Class<?> declaring = field.getDeclaringClass();
        boolean isWrite = instruction.getOpcode() == Opcodes.PUTSTATIC || instruction.getOpcode() == Opcodes.PUTFIELD;
        if (!isWrite
                && (PrintMethod.isStream(field)
                        || Loggers.isType(field.getType().getName()))
                && !InitialiserPrints.isOnlyWrittenTo(instruction)) {
            throw new Unreadable(
                    "a constructor or initialiser may only print or log one string or number at a time; move this line to init",
                    field.getName());
        }
        if (PrintMethod.isStream(field) || PrintMethod.isLevel(field)) {
            return;
        }
        if (!isRead(declaring)) {
            // numbers and strings stand in the code that uses them
            if (ClassFiles.isOfJdk(declaring) && declaring != BigInteger.class && field.getType() != Boolean.class) {
                throw changing(declaring.getSimpleName() + "." + field.getName(), field.getName());
            }
            return;
        }
        if (!ReproducibilityRules.isSame(instruction, field, code)) {
            throw changing(
                    "field " + field.getName() + " of " + declaring.getSimpleName() + ", which is shared or changes,",
                    field.getName());
        }
        if (instruction.getOpcode() == Opcodes.GETSTATIC) {
            initialised(declaring, site);
        }
        if (instruction.getOpcode() == Opcodes.PUTSTATIC) {
            statics.written(field, site);
        } else if (instruction.getOpcode() != Opcodes.PUTFIELD) {
            tables.read(instruction, site);
        }
    }
}
