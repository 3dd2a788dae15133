package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.slots.Slots;
import dev.earshot.verifier.bytecode.resolution.Resolution;
import dev.earshot.verifier.bytecode.resolution.Unresolved;
import dev.earshot.verifier.bytecode.tracing.ClassWithoutMeasures;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.DeepStack;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Class files of loaded classes, each parsed once, and the methods in them that calls run. */
public final class ClassFiles {
    /** A method with the class that declares it. */
    public record Code(Class<?> owner, ClassNode file, MethodNode method) {
        /** As in {@code LastVoting.Collect.update}; a lambda has the name of the method around it. */
        public String name() {
            String name = method.name.replaceFirst("^lambda[$]([^$]*).*", "$1 (lambda)");
            return simpleName(Type.getType(owner)) + "." + name;
        }

        /** Whether it is the {@code equals}, {@code hashCode} or {@code toString} that the compiler writes for a record. */
        public boolean isOfRecord() {
            return Stream.of(method.instructions.toArray())
                    .anyMatch(each -> each instanceof InvokeDynamicInsnNode dynamic
                            && dynamic.bsm.getOwner().equals("java/lang/runtime/ObjectMethods"));
        }

        /** Its first line, without a caller. */
        public Site start() {
            return new Lines(this).site(0, null);
        }

        public CodePlace at(int line) {
            String file = file().sourceFile;
            if (line > 0 && file != null) {
                return new CodePlace(file, line, owner.getPackageName());
            }
            return new CodePlace(owner.getSimpleName() + ".class (no line numbers: compile with -g)", 0);
        }
    }

    private final Map<Class<?>, Optional<ClassNode>> parsed = new HashMap<>();
    private final Resolution resolution = new Resolution();

    /** The parsed class file, if there is one: not of arrays, primitives and classes made at run time. */
    Optional<ClassNode> of(Class<?> type) {
        return parsed.computeIfAbsent(type, it -> parse(it, ClassReader.SKIP_FRAMES));
    }

    /**
     * Makes sure that a class file is what was compiled. An agent's load-time changes are not in the file.
     *
     * @throws Unreadable if it was instrumented for coverage
     */
    public void requireAsCompiled(Class<?> type) {
        boolean counts = of(type).stream()
                .flatMap(file -> file.methods.stream())
                .anyMatch(method -> method.name.equals("$jacocoInit"));
        if (counts) {
            throw new Unreadable("JaCoCo has instrumented this class file; verify the original classes, or use JaCoCo's"
                    + " agent, which does not change files");
        }
    }

    /** The class file with its frames, to be changed and written again. */
    public static ClassNode withFrames(Class<?> type) {
        return parse(type, 0)
                .orElseThrow(
                        () -> new IllegalStateException("the class file of " + type.getName() + " cannot be read"));
    }

    static Optional<ClassNode> parse(Class<?> type, int options) {
        String resource = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
        boolean hasFile = !type.isArray() && !type.isPrimitive() && !type.isHidden();
        try (InputStream bytes = hasFile ? type.getResourceAsStream(resource) : null) {
            if (bytes == null) {
                return Optional.empty();
            }
            return Optional.of(ClassWithoutMeasures.parse(type, bytes.readAllBytes(), options));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * The code of a method of a class that is not part of the JDK.
     *
     * @throws Unreadable if its class file is not found, or has another method in its place
     */
    public Code code(Method method) {
        Class<?> owner = method.getDeclaringClass();
        String descriptor = Type.getMethodDescriptor(method);
        return declared(owner, method.getName(), descriptor)
                .orElseThrow(() -> missing(owner, method.getName(), descriptor));
    }

    /** The code that a call on an object of exactly this class runs. */
    public Code code(Class<?> receiver, String name, String descriptor) {
        return code(selected(receiver, name, descriptor));
    }

    /**
     * A constructor.
     *
     * @throws Unreadable if its class file is not found
     */
    public Code constructor(Class<?> type, String descriptor) {
        return declared(type, "<init>", descriptor).orElseThrow(() -> missing(type, "<init>", descriptor));
    }

    /** The canonical constructor of a record. */
    public Code canonical(Class<?> record) {
        Type[] components = Stream.of(record.getRecordComponents())
                .map(it -> Type.getType(it.getType()))
                .toArray(Type[]::new);
        return constructor(record, Type.getMethodDescriptor(Type.VOID_TYPE, components));
    }

    /** The static initialiser of a class, if there is one. */
    public Optional<Code> initialiser(Class<?> type) {
        return declared(type, "<clinit>", "()V");
    }

    private static Unreadable missing(Class<?> type, String method, String descriptor) {
        return new Unreadable(
                "the class file of " + type.getName() + " with its method " + method + descriptor + " is not found");
    }

    /** The field that an instruction names. */
    public Field field(Class<?> owner, String name, String descriptor) {
        return known(() -> resolution.field(owner, name, descriptor), name);
    }

    /** The method that a call names. */
    public Method method(Class<?> owner, String name, String descriptor) {
        return known(() -> resolution.method(owner, name, descriptor), name);
    }

    /** The method that a call of the method named runs on an object of exactly this class. */
    public Method selected(Class<?> receiver, Method named) {
        return known(() -> resolution.selected(receiver, named), named.getName());
    }

    /** The method that a call on an object of exactly this class runs. */
    public Method selected(Class<?> receiver, String name, String descriptor) {
        return selected(receiver, method(receiver, name, descriptor));
    }

    /** The method that {@code super.name(…)}, or a call of a private method, runs in code of the caller. */
    public Method special(Class<?> caller, Class<?> owner, String name, String descriptor) {
        return known(() -> resolution.special(caller, owner, name, descriptor), name);
    }

    /** The most specific default implementation of the method, if there is one. */
    public Optional<Method> defaulted(List<Class<?>> interfaces, Method named) {
        return known(() -> resolution.defaulted(interfaces, named), named.getName());
    }

    private static <T> T known(Supplier<T> found, String name) {
        try {
            return found.get();
        } catch (Unresolved problem) {
            throw new Unreadable(problem.getMessage(), name);
        }
    }

    /** The method itself, or its target if it is a compiler-generated forwarding method. */
    public Code written(Code code) {
        if ((code.method().access & Opcodes.ACC_BRIDGE) == 0) {
            return code;
        }
        return code.file().methods.stream()
                .filter(method -> method.name.equals(code.method().name)
                        && (method.access & Opcodes.ACC_BRIDGE) == 0
                        && Type.getArgumentTypes(method.desc).length
                                == Type.getArgumentTypes(code.method().desc).length)
                .findFirst()
                .map(method -> new Code(code.owner(), code.file(), method))
                .orElse(code);
    }

    private Optional<Code> declared(Class<?> type, String name, String descriptor) {
        return of(type).flatMap(file -> file.methods.stream()
                .filter(method -> method.name.equals(name) && method.desc.equals(descriptor))
                .findFirst()
                .map(method -> new Code(type, file, method)));
    }

    /** The class with this internal name, as code of the other class sees it. */
    public static Class<?> load(String internalName, Class<?> user) {
        try {
            return Class.forName(internalName.replace('/', '.'), false, user.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            throw new Unreadable(
                    "class " + internalName.replace('/', '.') + " cannot be loaded; put it on the class path");
        }
    }

    /** Runs the static initialiser, as the first use of the class does. */
    public static void initialise(Class<?> type) {
        try {
            Class.forName(type.getName(), !DeepStack.isAwaitedBy(type), type.getClassLoader());
        } catch (ExceptionInInitializerError e) {
            // it has the cause and its line, which the caller reports
            throw e;
        } catch (ClassNotFoundException | Error e) {
            throw new Unreadable("the static initialiser of " + type.getSimpleName() + " throws; fix its constants");
        }
    }

    /** All methods of the classes that are nested together with this one, constructors and initialisers included. */
    public Stream<Code> nest(Class<?> member) {
        return Stream.of(member.getNestMembers())
                .flatMap(type ->
                        of(type).stream().flatMap(file -> file.methods.stream().map(it -> new Code(type, file, it))));
    }

    /** Whether the class is part of the JDK, whose code is not read. */
    public static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
    }

    /**
     * Whether the class belongs to Earshot's API for authors. Its methods have built-in meanings, and their code is not
     * read.
     */
    public static boolean isOfModel(Class<?> type) {
        return isOurs(type) && !isPlainJava(type);
    }

    /** Whether the class is of the JDK or of the model, and so no author's. */
    public static boolean isOfLibrary(Class<?> type) {
        return isOfJdk(type) || isOfModel(type);
    }

    /**
     * Whether this project has written the class in plain Java, to be read like an author's: base classes and slots.
     */
    static boolean isInherited(Class<?> type) {
        return isOurs(type) && isPlainJava(type);
    }

    private static boolean isPlainJava(Class<?> type) {
        return RoundProcess.class.isAssignableFrom(type) && type != RoundProcess.class
                || Round.class.isAssignableFrom(type) && type != Round.class
                || Slots.class.isAssignableFrom(type);
    }

    /** A package of that name may be anybody's, so the class comes from where the model does, too. */
    public static boolean isOurs(Class<?> type) {
        String model = RoundProcess.class.getPackageName();
        boolean isNamed = List.of(
                        model, model + ".heardof", model + ".slots", model + ".sequence", model + ".engine.parts")
                .contains(type.getPackageName());
        return isNamed
                && type.getClassLoader() == RoundProcess.class.getClassLoader()
                && Objects.equals(
                        type.getProtectionDomain().getCodeSource(),
                        RoundProcess.class.getProtectionDomain().getCodeSource());
    }

    /** The class and all classes and interfaces that it extends or implements; {@code Object} too for an interface. */
    public static Set<Class<?>> above(Class<?> type) {
        Set<Class<?>> found = new LinkedHashSet<>();
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            found.add(c);
            for (Class<?> parent : c.getInterfaces()) {
                found.addAll(above(parent));
            }
        }
        found.add(Object.class);
        return found;
    }

    /** The name of the type without its package. */
    public static String simpleName(Type type) {
        String name = type.getClassName();
        return name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
    }

    /** Whether it is a named class of the author that is no record, and whose objects a process can own. */
    public static boolean isHelper(Class<?> type) {
        return !type.isArray()
                && !isOfJdk(type)
                && !isOurs(type)
                && !type.isAnonymousClass()
                && ValueKind.of(type) == ValueKind.OBJECT;
    }

    /** Whether the reader reads the class in place of one of the JDK. */
    public static boolean isModel(Class<?> type) {
        return type.getPackageName().equals("dev.earshot.verifier.bytecode.models")
                && type.getClassLoader() == ClassFiles.class.getClassLoader();
    }
}
