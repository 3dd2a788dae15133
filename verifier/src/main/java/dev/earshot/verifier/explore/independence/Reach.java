package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.verifier.explore.independence.ClassCode.Dynamic;
import dev.earshot.verifier.explore.independence.ClassCode.Instruction;
import dev.earshot.verifier.explore.independence.ClassCode.Method;
import dev.earshot.verifier.explore.independence.ClassCode.Signature;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;

/**
 * The code reachable from some methods, and all that it uses. A call is taken to run each method of this name and
 * descriptor in each class that the code mentions, whatever the object, so nothing that could run is missed.
 */
final class Reach {
    /** Why a method runs. */
    enum Because {
        /** It is called by a process: what it changes is the state, or its own. */
        OF_PROCESS,
        /** It is given to a method of the model or of the JDK, which calls it in some order. */
        GIVEN,
        /** It is called by a claim. */
        OF_CLAIM
    }

    private record Open(Method method, Because because) {}

    /** More than an algorithm has. Code that reaches so many has led into a library, where calls by name reach all. */
    private static final int MOST_CLASSES = 300;

    private static final int PRIVATE = 0x2;
    static final int STATIC = 0x8;
    private static final int NATIVE = 0x100;
    /** What a class catches that javac makes for a switch over an enum. */
    private static final String NO_SUCH_FIELD = "java/lang/NoSuchFieldError";

    private static final Set<String> LINKED =
            Set.of("java/lang/invoke/LambdaMetafactory", "java/lang/runtime/ObjectMethods");

    private final Classes classes;
    private final LastingObjects objects;
    private final Set<Known.Use> uses = EnumSet.noneOf(Known.Use.class);
    private final Deque<Open> open = new ArrayDeque<>();
    private final Set<Open> seen = new HashSet<>();
    private final Set<String> called = new HashSet<>();
    private final Set<String> fieldsRead = new HashSet<>();
    private final IterationOrderAnalysis iteration = new IterationOrderAnalysis();
    private String doubt;
    /** Whether some class of the author states an equality or an order of its own. */
    private boolean ownOrder;
    /** Whether messages are compared by an order or an equality. */
    private boolean orders;
    /** Whether code that is not called by a process itself changes something. */
    private boolean changesByOthers;
    /** Whether a coin is tossed by code that is given to be called, such as a condition on messages. */
    private boolean tossesWhenGiven;

    private int begun;
    private boolean increments;
    private String mutatingClaim;
    private final Set<Class<?>> model = new HashSet<>();

    Reach(Classes classes) {
        this.classes = classes;
        this.objects = new LastingObjects(this);
    }

    Set<Known.Use> uses() {
        return uses;
    }

    /** Why the code is not shown to be deterministic, or null if it is. */
    String doubt() {
        return doubt == null ? iteration.doubt().orElse(null) : doubt;
    }

    IterationOrderAnalysis iteration() {
        return iteration;
    }

    /** Whether code that is called by claims, or given to be called in some order, may change something. */
    boolean changesByOthers() {
        return changesByOthers;
    }

    /** The names of the fields of objects that are read. */
    Set<String> fieldsRead() {
        return fieldsRead;
    }

    /** The classes of the author that the code mentions. */
    List<Class<?>> classes() {
        return classes.types();
    }

    /** The outermost classes of the model whose methods or objects the code uses. Their code is not followed. */
    Set<Class<?>> model() {
        return model;
    }

    /** The methods that could run. */
    List<Method> methods() {
        return seen.stream().map(Open::method).distinct().toList();
    }

    /** Whether the call is of a method that {@link RoundProcess} declares. */
    boolean isOfProcess(Signature method) {
        return classes.declaring(method) == RoundProcess.class;
    }

    /** Whether a sum is stored in a field. */
    boolean increments() {
        return increments;
    }

    /** A method that a claim calls, and that changes some collection or array; or null. */
    String mutatingClaim() {
        return mutatingClaim;
    }

    LastingObjects objects() {
        return objects;
    }

    void doubt(String why) {
        doubt = doubt == null ? why : doubt;
    }

    /** Code can name a process by its number. */
    void namesProcess() {
        uses.add(Known.Use.NUMBER_OF_PROCESS);
    }

    /** Some object is compared by code of the author. */
    void statesOwnOrder() {
        ownOrder = true;
    }

    /** It cannot be seen what the code does. */
    void anything(String why) {
        uses.add(Known.Use.ANYTHING);
        doubt(why);
    }

    /** Follows everything that has been begun. */
    void finish() {
        while (!open.isEmpty() && begun <= MOST_CLASSES) {
            Open next = open.remove();
            scan(next.method(), next.because());
        }
        if (!open.isEmpty()) {
            giveUp("the code reaches more than " + MOST_CLASSES + " classes");
        }
        if (ownOrder && uses.contains(Known.Use.COUNTS_VALUES)) {
            namesProcess();
        }
    }

    /** What is not followed may do all that is asked about. */
    private void giveUp(String why) {
        open.clear();
        anything(why);
        uses.addAll(EnumSet.allOf(Known.Use.class));
        iteration.anything(why + ", and");
        increments = true;
        changesByOthers = true;
        tossesWhenGiven = true;
    }

    /** Whether the code calls a method of this name on some object. */
    boolean calls(String name, String descriptor) {
        return EnumSet.allOf(Because.class).stream().anyMatch(because -> called.contains(because + name + descriptor));
    }

    /** A method of this name runs, of whatever class. */
    void call(String name, String descriptor, Because because) {
        if (called.add(because + name + descriptor)) {
            classes.known()
                    .forEach(each -> each.methods().stream()
                            .filter(method -> method.name().equals(name)
                                    && method.descriptor().equals(descriptor))
                            .forEach(method -> run(method, because)));
        }
    }

    private void run(Method method, Because because) {
        Open next = new Open(method, because);
        if (seen.add(next)) {
            open.add(next);
        }
    }

    /** Objects of the class exist. */
    void use(Class<?> type) {
        if (classes.isOfModel(type)) {
            model.add(type.getNestHost());
        }
        if (classes.isOfAuthor(type) && !type.isHidden()) {
            ClassCode code = classes.add(type);
            if (code == null) {
                anything("the class file of " + type.getName() + " cannot be read");
                return;
            }
            if (classes.isNew(code)) {
                begin(type, code);
            }
        }
    }

    private void begin(Class<?> type, ClassCode code) {
        begun++;
        iteration.met(type);
        for (Method method : code.methods()) {
            boolean isCalledBack =
                    method.name().equals("equals") || method.name().equals("compareTo");
            if (method.isInitializer()) {
                run(method, Because.OF_PROCESS);
            } else if (isCalledBack) {
                run(method, Because.GIVEN);
            }
            for (Because because : Because.values()) {
                if (called.contains(because + method.name() + method.descriptor())) {
                    run(method, because);
                }
            }
            if (isCalledBack && !method.code().isEmpty() && !isOfRecord(method)) {
                ownOrder = true;
            }
        }
        given(type, Because.GIVEN);
        inherited(type);
        if (type.isEnum()) {
            // reached by valueOf and values too
            constants(type);
        }
        if (type.getSuperclass() != null) {
            use(type.getSuperclass());
        }
        for (Class<?> each : type.getInterfaces()) {
            use(each);
        }
    }

    /** Objects of the class can be given to code that calls, for this reason, whatever methods they have or inherit. */
    void given(Class<?> type, Because because) {
        if (!classes.isOfAuthor(type) || !classes.isGiven(type)) {
            return;
        }
        for (Class<?> each : classes.above(type)) {
            ClassCode code = classes.isOfAuthor(each) ? classes.add(each) : null;
            if (code != null) {
                code.methods().stream().filter(Reach::canBeCalledBack).forEach(method -> run(method, because));
            } else if (classes.isOfAuthor(each)) {
                anything("the class file of " + each.getName() + " cannot be read");
            }
        }
    }

    /** What a class inherits from the model or the JDK can be called by a name that an interface gives it. */
    private void inherited(Class<?> type) {
        for (Signature method : classes.namedByInterfaces(type)) {
            invoke(method, Because.GIVEN, type.getName());
        }
    }

    private static boolean canBeCalledBack(Method method) {
        return !method.isConstructor() && (method.access() & (STATIC | PRIVATE)) == 0;
    }

    private void constants(Class<?> type) {
        try {
            for (Object constant : type.getEnumConstants()) {
                objects.of(constant, "enum " + type.getName(), Because.OF_PROCESS);
            }
        } catch (LinkageError e) {
            doubt("enum " + type.getName() + " cannot be read");
        }
    }

    private static boolean isOfRecord(Method method) {
        return method.code().stream()
                .anyMatch(it -> it.operand() instanceof Dynamic dynamic
                        && dynamic.bootstrap().owner().equals("java/lang/runtime/ObjectMethods"));
    }

    private void scan(Method method, Because because) {
        String where = method.owner().replace('/', '.') + "." + method.name();
        if ((method.access() & NATIVE) != 0) {
            anything(where + " is native");
        }
        if (!method.caught().isEmpty() && !method.isInitializer()) {
            // an exception from a callback can reveal which message came first
            uses.add(Known.Use.NUMBER_OF_PROCESS);
        }
        for (int i = 0; i < method.code().size(); i++) {
            scan(method, i, because, where);
        }
        for (String caught : method.caught()) {
            if (!classes.isOfCode(caught) && !(method.isInitializer() && caught.equals(NO_SUCH_FIELD))) {
                doubt(where + " catches " + caught.replace('/', '.')
                        + ", and such errors depend on the available memory and stack");
            }
        }
    }

    private void scan(Method method, int at, Because because, String where) {
        Instruction it = method.code().get(at);
        int opcode = it.opcode();
        if (it.operand() instanceof Dynamic dynamic) {
            link(dynamic, because, where);
        } else if (opcode >= Opcodes.GETSTATIC && opcode <= Opcodes.PUTFIELD) {
            increments |= opcode == Opcodes.PUTFIELD
                    && Set.of(Opcodes.IADD, Opcodes.LADD)
                            .contains(method.code().get(at - 1).opcode());
            field(method, opcode, (Signature) it.operand(), because, where);
        } else if (opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKEINTERFACE) {
            if (method.isInitializer() && getsLogger(method.code(), at)) {
                return;
            }
            invoke((Signature) it.operand(), because, where);
            if (opcode == Opcodes.INVOKESPECIAL && classes.isIdentity((Signature) it.operand())) {
                doubt(where + " asks Object.equals, which distinguishes objects with equal content");
            }
        } else if (opcode == Opcodes.NEW) {
            named((String) it.operand(), where);
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            mutatingClaim = because == Because.OF_CLAIM ? where : mutatingClaim;
            if (because != Because.OF_PROCESS) {
                changes();
            }
        } else if (opcode == Opcodes.MONITORENTER) {
            doubt(where + " waits for a lock");
        } else if (it.operand() instanceof Handle || it.operand() instanceof ConstantDynamic) {
            anything(where + " makes a constant at run time");
        } else if (opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) {
            if (!new Operands(method, classes).areTheSameIfTheyHoldTheSame(at)) {
                doubt(where + " compares references with ==, which distinguishes objects with equal content");
            }
        }
    }

    /** Whether the call gets a logger, or the name for one. Only a use of that logger can tell the code anything. */
    private static boolean getsLogger(List<Instruction> code, int at) {
        if (!(code.get(at).operand() instanceof Signature call)) {
            return false;
        }
        return Loggers.isFactory(call.owner(), call.name(), call.descriptor())
                || (call.owner().equals("java/lang/Class")
                        && call.name().matches("get(Simple)?Name")
                        && getsLogger(code, at + 1));
    }

    /** Something is changed by code that is called in some order. */
    private void changes() {
        uses.add(Known.Use.NUMBER_OF_PROCESS);
        changesByOthers = true;
    }

    private void named(String internalName, String where) {
        if (!Jdk.owns(internalName)) {
            Class<?> type = classes.load(internalName);
            if (type == null) {
                anything(where + " uses " + internalName.replace('/', '.') + ", which cannot be loaded");
            } else {
                use(type);
            }
        }
    }

    private void link(Dynamic dynamic, Because because, String where) {
        String bootstrap = dynamic.bootstrap().owner();
        if (bootstrap.equals("java/lang/invoke/StringConcatFactory")) {
            MethodType.fromMethodDescriptorString(dynamic.descriptor(), classes.loader())
                    .parameterList()
                    .forEach(type -> write(type, where));
            return;
        }
        if (!LINKED.contains(bootstrap)) {
            anything(where + " links to " + bootstrap.replace('/', '.'));
        }
        if (!bootstrap.equals("java/lang/runtime/ObjectMethods")) {
            Class<?> made = classes.made(dynamic.descriptor());
            // a lambda that is a key states an order of its own
            ownOrder |= made == null || Comparable.class.isAssignableFrom(made);
            Because given = because == Because.OF_PROCESS ? Because.GIVEN : because;
            dynamic.methods().forEach(each -> invoke(each, given, where));
        }
    }

    /** An object of this type is written in a text. */
    private void write(Class<?> type, String where) {
        if (type == Pid.class || type == PidSet.class) {
            uses.add(Known.Use.NUMBER_OF_PROCESS);
        } else if (type.isEnum()) {
            use(type);
            call("toString", "()Ljava/lang/String;", Because.GIVEN);
        } else if (!Jdk.isPlainText(type)) {
            anything(where + " writes a " + type.getTypeName() + " into a string, which may not reflect its content");
        }
    }

    /** A method is called, or given to be called. */
    void invoke(Signature method, Because because, String where) {
        if (Jdk.owns(method.owner())) {
            iteration.called(method, where, because == Because.OF_CLAIM);
            if (iteration.hashes()) {
                call("hashCode", "()I", Because.GIVEN);
            }
            if (because == Because.OF_CLAIM && Jdk.mutates(method.name())) {
                mutatingClaim = where;
            }
            use(Jdk.use(method.owner(), method.name(), method.descriptor()), method, because, where);
            if (!method.name().equals("<init>")) {
                // a class of the author may have a method instead of this one
                call(method.name(), method.descriptor(), because);
            }
            return;
        }
        named(method.owner(), where);
        Class<?> declaring = classes.declaring(method);
        if (declaring == null) {
            anything(where + " calls " + text(method) + ", which cannot be found");
        } else if (classes.isOfModel(declaring)) {
            model.add(declaring.getNestHost());
            use(Known.ofModel(declaring, method.name(), method.descriptor()), method, because, where);
        } else if (!classes.isOfAuthor(declaring)) {
            String owner = declaring.getName().replace('.', '/');
            use(Jdk.use(owner, method.name(), method.descriptor()), method, because, where);
        } else if (method.name().equals("hashCode") || method.name().equals("toString")) {
            // for a record it is built from the components, which may expose their identities
            anything(where + " calls " + method.name());
        }
        boolean isConstructor = method.name().equals("<init>");
        if (declaring == null || !runExactly(declaring, method, because) && !isConstructor) {
            call(method.name(), method.descriptor(), because);
        }
    }

    /** Runs a method that no other can stand for: a constructor, a static or a private one; whether it is such. */
    private boolean runExactly(Class<?> declaring, Signature method, Because because) {
        ClassCode code = classes.isOfAuthor(declaring) ? classes.add(declaring) : null;
        if (code == null) {
            return false;
        }
        for (Method each : code.methods()) {
            if (each.name().equals(method.name()) && each.descriptor().equals(method.descriptor())) {
                boolean only = each.isConstructor() || (each.access() & (STATIC | PRIVATE)) != 0;
                if (only) {
                    run(each, because);
                }
                return only;
            }
        }
        return false;
    }

    /** All constructors of the class run. */
    void construct(Class<?> type) {
        ClassCode code = classes.add(type);
        if (code != null) {
            code.methods().stream().filter(Method::isConstructor).forEach(method -> run(method, Because.OF_PROCESS));
        }
    }

    private void use(Known.Use use, Signature method, Because because, String where) {
        if (use == Known.Use.ANYTHING) {
            anything(where + " calls " + text(method) + ", which may not be deterministic");
        } else if (use == Known.Use.CHANGES) {
            if (because != Because.OF_PROCESS) {
                changes();
            }
        } else if (use == Known.Use.OWN_ORDER) {
            orders = true;
            ownOrder |= Jdk.owns(method.owner()) && !method.owner().equals("java/math/RoundingMode");
        } else if (use == Known.Use.COIN) {
            tossesWhenGiven |= because != Because.OF_PROCESS;
        } else {
            // a second key of maxBy is compared by its own order
            orders |= use == Known.Use.PICK && method.descriptor().contains("/Term;");
            uses.add(use);
        }
    }

    /** Whether a condition or a key may give two answers for one message, because it tosses a coin. */
    boolean tossesWhenGiven() {
        return tossesWhenGiven;
    }

    /** Whether messages are compared by the order or the equality that their class states. */
    boolean usesOwnOrder() {
        return orders && ownOrder;
    }

    private static String text(Signature method) {
        return method.owner().replace('/', '.') + "." + method.name();
    }

    private void field(Method method, int opcode, Signature field, Because because, String where) {
        boolean writes = opcode == Opcodes.PUTSTATIC || opcode == Opcodes.PUTFIELD;
        boolean isStatic = opcode == Opcodes.PUTSTATIC || opcode == Opcodes.GETSTATIC;
        boolean own = method.owner().equals(field.owner());
        if (writes && isStatic && !(method.isInitializer() && own)) {
            doubt(where + " writes static field " + field.name() + ", which all processes share");
            changes();
        } else if (writes
                && !isStatic
                && because != Because.OF_PROCESS
                && !(method.isConstructor() && own && isFinal(field))) {
            changes();
            if (because == Because.OF_CLAIM) {
                doubt(where + " is called by a claim and writes field " + field.name());
            }
        }
        if (Jdk.owns(field.owner())) {
            use(Jdk.use(field.owner(), field.name(), field.descriptor()), field, because, where);
            return;
        }
        named(field.owner(), where);
        if (opcode == Opcodes.GETSTATIC) {
            read(field, where);
        } else if (opcode == Opcodes.GETFIELD) {
            fieldsRead.add(field.name());
        }
    }

    private boolean isFinal(Signature field) {
        Field found = classes.field(field);
        return found != null && Modifier.isFinal(found.getModifiers());
    }

    private void read(Signature field, String where) {
        Field found = classes.field(field);
        if (found == null) {
            anything(where + " reads " + text(field) + ", which cannot be found");
        } else if (classes.isOfModel(found.getDeclaringClass())) {
            use(Known.Use.NUMBER_OF_PROCESS, field, Because.OF_PROCESS, where);
        } else if (!found.isSynthetic()) {
            if (!Modifier.isFinal(found.getModifiers())) {
                doubt(where + " reads static field " + field.name() + ", which is not final");
            }
            objects.ofStatic(found);
        }
    }

    /** Whether the class is one of processes, whose fields are the state. */
    static boolean isProcess(Class<?> type) {
        return RoundProcess.class.isAssignableFrom(type);
    }
}
