package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.Ballots;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.slots.Slots;
import dev.earshot.verifier.explore.independence.ClassCode.Signature;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The classes of an author, as they are met, with their code. */
final class Classes {
    /** The superclasses that call no method which can be overridden, but equals. */
    private static final Set<Class<?>> CALLING_NOTHING = Set.of(Object.class, Record.class, Enum.class);

    private static final ClassValue<Optional<ClassCode>> READ = new ClassValue<>() {
        @Override
        protected Optional<ClassCode> computeValue(Class<?> type) {
            return Optional.ofNullable(read(type));
        }
    };

    private final ClassLoader loader;
    private final Map<Class<?>, ClassCode> codes = new LinkedHashMap<>();
    private final Map<String, Class<?>> loaded = new HashMap<>();
    private final Set<ClassCode> begun = new HashSet<>();

    Classes(Class<?> process) {
        this.loader = process.getClassLoader();
    }

    ClassLoader loader() {
        return loader;
    }

    /** Those added, in order. */
    Collection<ClassCode> known() {
        return List.copyOf(codes.values());
    }

    /** The classes that were added, in order. */
    List<Class<?>> types() {
        return List.copyOf(codes.keySet());
    }

    /** Whether the code was not asked about before. */
    boolean isNew(ClassCode code) {
        return begun.add(code);
    }

    /** The class of this name with slashes, or null if there is none. */
    Class<?> load(String internalName) {
        return loaded.computeIfAbsent(internalName, name -> {
            try {
                return Class.forName(name.replace('/', '.'), false, loader);
            } catch (ClassNotFoundException | LinkageError e) {
                return null;
            }
        });
    }

    /** The code of the class, or null if there is no class file that can be read. */
    ClassCode add(Class<?> type) {
        ClassCode known = codes.get(type);
        if (known == null) {
            known = READ.get(type).orElse(null);
            if (known != null) {
                codes.put(type, known);
            }
        }
        return known;
    }

    private static ClassCode read(Class<?> type) {
        String resource = type.getName().substring(type.getName().lastIndexOf('.') + 1) + ".class";
        try (InputStream file = type.getResourceAsStream(resource)) {
            return file == null ? null : new ClassCode(type, file.readAllBytes());
        } catch (IOException | RuntimeException e) {
            return null;
        }
    }

    /**
     * Whether the class is part of the model: named so, and from where the model comes from. The processes and rounds
     * that others extend are not: they are written as an author's.
     */
    boolean isOfModel(Class<?> type) {
        boolean isPlainJava = RoundProcess.class.isAssignableFrom(type) && type != RoundProcess.class
                || Round.class.isAssignableFrom(type) && type != Round.class
                || Slots.class.isAssignableFrom(type)
                || type == Ballots.class;
        return type.getName().startsWith("dev.earshot.specs.")
                && !isPlainJava
                && Objects.equals(place(type), place(RoundProcess.class));
    }

    private static Object place(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? null : source.getLocation();
    }

    /** Whether the class is no part of the model, the JDK or SLF4J. */
    boolean isOfAuthor(Class<?> type) {
        return !type.isArray()
                && !type.isPrimitive()
                && !Jdk.owns(type.getName().replace('.', '/'))
                && !isOfModel(type)
                && !ClassOrigin.isOfSlf4j(type.getName());
    }

    /** Whether objects of the class can be given to code that is not the author's, which then calls their methods. */
    boolean isGiven(Class<?> type) {
        if (Throwable.class.isAssignableFrom(type)) {
            return true;
        }
        Class<?> c = type;
        for (; c != null && isOfAuthor(c); c = c.getSuperclass()) {
            for (Class<?> each : c.getInterfaces()) {
                if (each != Specification.class && (!isOfAuthor(each) || isGiven(each))) {
                    return true;
                }
            }
        }
        // a class of the JDK calls its own methods, and these may be overridden
        return c != null && !CALLING_NOTHING.contains(c) && Jdk.owns(c.getName().replace('.', '/'));
    }

    /** Whether the method is equals as Object has it. */
    boolean isIdentity(Signature method) {
        return method.name().equals("equals")
                && method.descriptor().equals("(Ljava/lang/Object;)Z")
                && declaring(method) == Object.class;
    }

    /** The class, its superclasses, and all their interfaces. */
    List<Class<?>> above(Class<?> type) {
        try {
            return inOrder(type);
        } catch (LinkageError e) {
            return List.of(type);
        }
    }

    /**
     * The methods of classes of the JDK or the model that the class inherits for those of interfaces that they do not
     * know.
     */
    List<Signature> namedByInterfaces(Class<?> type) {
        Class<?> foreign = type;
        while (foreign != null && isOfAuthor(foreign)) {
            foreign = foreign.getSuperclass();
        }
        List<Signature> methods = new ArrayList<>();
        for (Class<?> each : foreign == null || foreign == Object.class ? List.<Class<?>>of() : above(type)) {
            if (each.isInterface() && !each.isAssignableFrom(foreign)) {
                for (Method method : each.getMethods()) {
                    inherited(foreign, method).ifPresent(methods::add);
                }
            }
        }
        return methods;
    }

    private static Optional<Signature> inherited(Class<?> foreign, Method ofInterface) {
        try {
            Method found = foreign.getMethod(ofInterface.getName(), ofInterface.getParameterTypes());
            return found.getDeclaringClass() == Object.class
                    ? Optional.empty()
                    : Optional.of(new Signature(
                            found.getDeclaringClass().getName().replace('.', '/'),
                            found.getName(),
                            MethodType.methodType(found.getReturnType(), found.getParameterTypes())
                                    .toMethodDescriptorString()));
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }

    /** The class that declares the method that a call names, or null if it cannot be found. */
    Class<?> declaring(Signature method) {
        Class<?> owner = load(method.owner());
        if (owner == null) {
            return null;
        }
        try {
            for (Class<?> c : inOrder(owner)) {
                if (declares(c, method)) {
                    return c;
                }
            }
            // interfaces have the public methods of Object (The Java Virtual Machine Specification, 5.4.3.4)
            return owner.isInterface() && declares(Object.class, method) ? Object.class : null;
        } catch (LinkageError e) {
            return null;
        }
    }

    private boolean declares(Class<?> type, Signature method) {
        if (method.name().equals("<init>")) {
            return true;
        }
        MethodType wanted = MethodType.fromMethodDescriptorString(method.descriptor(), loader);
        for (java.lang.reflect.Method each : type.getDeclaredMethods()) {
            if (each.getName().equals(method.name())
                    && each.getReturnType() == wanted.returnType()
                    && List.of(each.getParameterTypes()).equals(wanted.parameterList())) {
                return true;
            }
        }
        return false;
    }

    /** The class, its superclasses, then all their interfaces; Object last. */
    private static List<Class<?>> inOrder(Class<?> type) {
        List<Class<?>> order = new ArrayList<>();
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            order.add(c);
        }
        for (int i = 0; i < order.size(); i++) {
            for (Class<?> each : order.get(i).getInterfaces()) {
                if (!order.contains(each)) {
                    order.add(each);
                }
            }
        }
        order.add(Object.class);
        return order;
    }

    /** The static field that an instruction names, or null if it cannot be found. */
    Field field(Signature field) {
        Class<?> owner = load(field.owner());
        if (owner == null) {
            return null;
        }
        try {
            for (Class<?> c : inOrder(owner)) {
                for (Field each : c.getDeclaredFields()) {
                    if (each.getName().equals(field.name())) {
                        return each;
                    }
                }
            }
        } catch (LinkageError e) {
            return null;
        }
        return null;
    }

    /** The class of what an instruction of this descriptor makes, or null if it cannot be loaded. */
    Class<?> made(String descriptor) {
        try {
            return MethodType.fromMethodDescriptorString(descriptor, loader).returnType();
        } catch (TypeNotPresentException | LinkageError e) {
            return null;
        }
    }

    /**
     * Whether what is caught by this class is thrown by code, and never by the machine that runs short of something.
     */
    boolean isOfCode(String internalName) {
        Class<?> type = load(internalName);
        return type != null && Exception.class.isAssignableFrom(type);
    }

    /** Whether the class of this name is an enum, or one of processes. */
    boolean isEnumOrProcess(String internalName) {
        if (internalName.startsWith("[")) {
            return false;
        }
        Class<?> type = load(internalName);
        return type != null && (type.isEnum() || Reach.isProcess(type));
    }
}
