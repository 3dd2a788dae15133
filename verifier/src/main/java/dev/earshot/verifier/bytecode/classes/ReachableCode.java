package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.plumbing.Sha256;
import dev.earshot.specs.sequence.Sequence;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Identifies some objects together with all bytecode that can run when they are used. The JDK's and Earshot's own code
 * is identified by its names only.
 *
 * <p>A method can run if any code that can run names a method of its name and descriptor, whatever the owner. A class
 * that is used at all adds its static initialiser. A class of which objects can occur adds its constructors and all
 * instance methods that a library could call. Two kinds of method are left out of that last rule, because only Earshot
 * calls them: {@code specify}, whose effect is among the objects, and the steps of rounds that are not executed.
 */
@NullMarked
public final class ReachableCode {
    /** Code that reaches more classes has no hash. */
    private static final int MAX_CLASSES = 400;

    /** Nor has code that holds more objects, or holds them more deeply. */
    private static final int MAX_OBJECTS = 100_000;

    private static final int MAX_DEPTH = 200;

    private static final String SPECIFY = "specify(Ldev/earshot/specs/Spec;)V";
    private static final Set<String> STEPS = Set.of(
            "send(Ldev/earshot/specs/Outbox;)V",
            "update(Ldev/earshot/specs/Mailbox;)V",
            "enough(Ldev/earshot/specs/Mailbox;)Z");

    /** The classes, and the methods of {@code Class}, by which code can run other code without naming it. */
    private static final Pattern REFLECTIVE_CLASS = Pattern.compile(
            "java/lang/reflect/(?!Array$).*|java/lang/invoke/MethodHandles.*|java/.*ClassLoader|java/util/ServiceLoader");

    private static final Pattern REFLECTIVE_METHOD =
            Pattern.compile("forName\\(.*\\)Ljava/lang/Class;|newInstance\\(\\)Ljava/lang/Object;");

    /** The classes of the JDK whose text is their whole content. */
    private static final Set<Class<?>> PLAIN = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            java.math.BigInteger.class,
            java.math.BigDecimal.class,
            java.time.Duration.class);

    /**
     * What was found.
     *
     * @param hash empty if some code or object cannot be identified, as a lambda that is not serializable, or
     *     what reflection calls
     * @param constants the integers, as {@code Long}, and the strings in that code
     */
    public record Digest(Optional<String> hash, Set<Object> constants) {}

    private final Set<Class<?>> idle;
    private final StringBuilder objects = new StringBuilder();
    private final IdentityHashMap<Object, Integer> numbers = new IdentityHashMap<>();
    private final Map<Class<?>, ClassDigest> used = new LinkedHashMap<>();
    private final Set<Class<?>> instantiated = new HashSet<>();
    private final Set<ClassDigest.Piece> reached = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<String> calls = new HashSet<>();
    private final Set<Object> constants = new HashSet<>();
    private final List<Map.Entry<Class<?>, ClassDigest.Piece>> unfollowed = new ArrayList<>();
    private boolean isComplete = true;

    private ReachableCode(Set<Class<?>> idle) {
        this.idle = idle;
    }

    /**
     * The digest of the objects and their code.
     *
     * @param rounds the classes of all rounds of a phase
     * @param executed those of them whose steps are executed
     */
    public static Digest of(List<?> roots, List<Class<?>> rounds, List<Class<?>> executed) {
        Set<Class<?>> idle = new HashSet<>(rounds);
        idle.removeIf(round -> executed.stream().anyMatch(round::isAssignableFrom));
        // a round of the library may hand its steps to any round of the author's
        ReachableCode code = new ReachableCode(executed.stream().allMatch(ReachableCode::isAuthors) ? idle : Set.of());
        roots.forEach(root -> code.object(root, 0));
        rounds.forEach(round -> code.object(round, 0));
        code.close();
        return new Digest(code.isComplete ? Optional.of(code.hash()) : Optional.empty(), Set.copyOf(code.constants));
    }

    private static boolean isAuthors(Class<?> type) {
        return !ClassFiles.isOfJdk(type)
                && !ClassOrigin.isOfSlf4j(type.getName())
                && !(type.getName().startsWith(Round.class.getPackageName() + ".")
                        && Objects.equals(
                                type.getProtectionDomain().getCodeSource(),
                                Round.class.getProtectionDomain().getCodeSource()));
    }

    private void word(Object word) {
        String text = word.toString();
        objects.append(text.length()).append(':').append(text);
    }

    private void object(@Nullable Object object, int depth) {
        if (object == null || object instanceof StackTraceElement) {
            word("");
        } else if (PLAIN.contains(object.getClass())) {
            word(object.getClass().getName());
            word(object);
        } else if (object instanceof Class<?> type) {
            word("class " + type.getName());
            use(type, true);
        } else if (object instanceof Enum<?> constant) {
            word("constant " + constant.name());
            object(constant.getDeclaringClass(), depth);
        } else if (numbers.containsKey(object)) {
            word("again " + numbers.get(object));
        } else if (depth > MAX_DEPTH || numbers.size() > MAX_OBJECTS) {
            isComplete = false;
        } else {
            numbers.put(object, numbers.size());
            List<?> parts = parts(object);
            word(parts.size());
            parts.forEach(part -> object(part, depth + 1));
        }
    }

    /** What the object is, and then what it holds. */
    private List<?> parts(Object object) {
        Class<?> type = object.getClass();
        List<@Nullable Object> parts = new ArrayList<>();
        try {
            if (type.isHidden() || type.isSynthetic()) {
                lambda(object, parts);
                return parts;
            }
            parts.add(type);
            if (type.isArray()) {
                for (int i = 0; i < Array.getLength(object); i++) {
                    parts.add(Array.get(object, i));
                }
            } else if (ClassFiles.isOfJdk(type) || (object instanceof List<?> && !isAuthors(type))) {
                contents(object, parts);
            } else if (object instanceof GoodPhases<?> phases) {
                parts.addAll(List.of(phases.name(), phases.start(), phases.links()));
            } else if (object instanceof RoundPredicate<?> it && !isAuthors(type)) {
                parts.addAll(List.of(it.name(), it.claim(), it.form(), it.isAboutAltered(), it.toleratesLoss()));
            } else {
                fields(object, parts);
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException | LinkageError e) {
            isComplete = false;
        }
        return parts;
    }

    private void contents(Object object, List<@Nullable Object> parts) {
        if (object instanceof Optional<?> optional) {
            optional.ifPresent(parts::add);
        } else if (object instanceof java.util.SortedSet<?> || object instanceof java.util.SortedMap<?, ?>) {
            // its comparator is code too
            isComplete = false;
        } else if (object instanceof Collection<?> collection) {
            parts.addAll(collection);
        } else if (object instanceof Map<?, ?> map) {
            parts.addAll(map.keySet());
            parts.addAll(map.values());
        } else {
            isComplete = false;
        }
    }

    private void fields(Object object, List<@Nullable Object> parts) throws IllegalAccessException {
        Class<?> type = object.getClass();
        if (object instanceof Sequence<?, ?, ?, ?> sequence) {
            parts.addAll(List.of(sequence.first(), sequence.second()));
        }
        // the fields of the base class say where a process runs, and this one runs nowhere
        for (; !ClassFiles.isOfJdk(type) && type != RoundProcess.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    Object held = field.get(object);
                    parts.add(Loggers.isFromFactory(field, held) ? "a logger" : held);
                }
            }
        }
        isComplete &= type == Object.class || type == Record.class || type == RoundProcess.class;
    }

    private void lambda(Object object, List<@Nullable Object> parts) throws ReflectiveOperationException {
        Method replace = object.getClass().getDeclaredMethod("writeReplace");
        replace.setAccessible(true);
        SerializedLambda form = (SerializedLambda) replace.invoke(object);
        Class<?> owner = Class.forName(
                form.getImplClass().replace('/', '.'), false, object.getClass().getClassLoader());
        String method = form.getImplMethodName() + form.getImplMethodSignature();
        use(owner, form.getImplMethodName().equals("<init>"));
        ClassDigest file = used.get(owner);
        ClassDigest.Piece body = file == null ? null : file.methods().get(method);
        if (body != null && body.isAnonymous()) {
            follow(owner, body);
            parts.add(body.text().toString());
        } else {
            calls.add(method);
            parts.add(method);
        }
        parts.addAll(List.of(owner.getName(), form.getImplMethodKind(), form.getInstantiatedMethodType()));
        parts.addAll(List.of(object.getClass().getInterfaces()));
        for (int i = 0; i < form.getCapturedArgCount(); i++) {
            parts.add(form.getCapturedArg(i));
        }
    }

    private void use(Class<?> type, boolean hasObjects) {
        if (type.isArray()) {
            use(type.getComponentType(), true);
        } else if (isAuthors(type)) {
            if (!used.containsKey(type)) {
                Optional<ClassDigest> file = used.size() < MAX_CLASSES ? ClassDigest.of(type) : Optional.empty();
                isComplete &= file.isPresent();
                file.ifPresent(it -> {
                    used.put(type, it);
                    follow(type, it.header());
                });
            }
            if (hasObjects) {
                instantiated.add(type);
            }
        }
    }

    private void follow(Class<?> owner, ClassDigest.Piece piece) {
        unfollowed.add(Map.entry(owner, piece));
    }

    /** Adds classes and methods until nothing that they refer to is missing. */
    private void close() {
        Set<List<Object>> named = new HashSet<>();
        do {
            while (!unfollowed.isEmpty()) {
                Map.Entry<Class<?>, ClassDigest.Piece> next = unfollowed.remove(unfollowed.size() - 1);
                ClassDigest.Piece piece = next.getValue();
                ClassLoader loader = next.getKey().getClassLoader();
                calls.addAll(piece.calls);
                constants.addAll(piece.constants);
                for (String name : piece.types) {
                    if (named.add(List.of(loader, name, true))) {
                        use(name, loader, true);
                    }
                }
                for (String name : piece.owners) {
                    if (named.add(List.of(loader, name, false))) {
                        isComplete &= !REFLECTIVE_CLASS.matcher(name).matches();
                        use(name, loader, false);
                    }
                }
            }
            used.forEach((type, file) -> file.methods().forEach((method, piece) -> {
                if (canRun(type, method, piece) && reached.add(piece)) {
                    follow(type, piece);
                }
            }));
        } while (!unfollowed.isEmpty());
        isComplete &= calls.stream().noneMatch(REFLECTIVE_METHOD.asMatchPredicate());
    }

    private void use(String internal, ClassLoader loader, boolean hasObjects) {
        try {
            if (!internal.startsWith("java/")) {
                use(Class.forName(internal.replace('/', '.'), false, loader), hasObjects);
            }
        } catch (ClassNotFoundException | LinkageError e) {
            // it cannot run; once it can, it is among the classes of the hash
            return;
        }
    }

    private boolean canRun(Class<?> type, String method, ClassDigest.Piece piece) {
        if (calls.contains(method) || method.startsWith("<clinit>")) {
            return true;
        }
        if (!instantiated.contains(type) || piece.isAnonymous()) {
            return false;
        }
        return method.startsWith("<init>")
                || type.isEnum()
                || (!Modifier.isStatic(piece.access)
                        && !Modifier.isPrivate(piece.access)
                        && !method.equals(SPECIFY)
                        && !(idle.contains(type) && STEPS.contains(method)));
    }

    private String hash() {
        Set<String> classes = new TreeSet<>();
        used.forEach((type, file) -> {
            StringBuilder text = new StringBuilder(file.header().text());
            text.append(type.desiredAssertionStatus());
            file.methods().forEach((method, piece) -> {
                if (reached.contains(piece)) {
                    text.append(method.length()).append(':').append(method).append(piece.text());
                }
            });
            classes.add(hash(text));
        });
        return hash(classes.toString() + objects);
    }

    private static String hash(CharSequence text) {
        ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * text.length());
        bytes.asCharBuffer().put(text.toString());
        return HexFormat.of().formatHex(Sha256.of(bytes.array()));
    }
}
