package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.SerializedLambdas;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.Mutability;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the values that a new process holds. It reads the fields of the author's objects, and calls neither their
 * {@code toString} nor their {@code equals}, which may hide a difference.
 *
 * @hidden
 */
@Internal
@NullMarked
final class ConstantWriter {
    private static final String CAPTURED = "val$";

    // The texts are a stored recipe, so these two sets do not follow the table of atoms.

    /** The classes whose objects are always written as their text. */
    private static final Set<Class<?>> SPELLED = Set.of(
            Boolean.class,
            Byte.class,
            Short.class,
            Character.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            String.class,
            UUID.class,
            Instant.class,
            BigInteger.class,
            BigDecimal.class,
            Class.class,
            Pid.class,
            PidSet.class);

    /** With those, enums and the package {@code java.time}, the leaves of what is written of an enclosing object. */
    private static final Set<Class<?>> NAMED = Set.of(URI.class, Locale.class);

    /** Whether all other atoms are written as their text too, and not as their class. */
    private final boolean spellsAtoms;

    /** The process and its parts, to which rounds and helpers refer, and the objects that are being written. */
    private final Set<Object> entered = Collections.newSetFromMap(new IdentityHashMap<>());

    ConstantWriter(List<?> processes, boolean spellsAtoms) {
        this.spellsAtoms = spellsAtoms;
        entered.addAll(processes);
    }

    /** The fields of an object that are neither the JDK's nor an engine's, inherited ones first. */
    static List<Field> fields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> c = type;
                c != null && c != RoundProcess.class && !CodeIdentity.isOfJdk(c);
                c = c.getSuperclass()) {
            fields.addAll(
                    0,
                    Stream.of(c.getDeclaredFields())
                            .filter(field -> !Modifier.isStatic(field.getModifiers()))
                            .toList());
        }
        return fields;
    }

    /** The name in the source, also of a captured variable. */
    static String name(Field field) {
        String name = field.getName();
        return name.startsWith(CAPTURED) ? name.substring(CAPTURED.length()) : name;
    }

    /** What cannot change in the object around an inner class, by names such as {@code Factory.this.eager}. */
    Map<String, ConstantText> ofEnclosing(@Nullable Object outer) {
        Map<String, ConstantText> constants = new LinkedHashMap<>();
        if (outer == null || !entered.add(outer)) {
            return constants;
        }
        for (Field field : fields(outer.getClass())) {
            Object value = Snapshot.read(field, outer);
            if (StateFields.isOfCompiler(field)) {
                constants.putAll(ofEnclosing(value));
            } else if (Modifier.isFinal(field.getModifiers())
                    && Mutability.changeablePart(value, ConstantWriter::isLeaf) == null) {
                constants.put(simpleName(field.getDeclaringClass()) + ".this." + name(field), of(value));
            }
        }
        entered.remove(outer);
        return constants;
    }

    private static boolean isLeaf(Object value) {
        Class<?> type = value.getClass();
        return SPELLED.contains(type)
                || NAMED.contains(type)
                || value instanceof Enum<?>
                || (!type.isArray() && type.getPackageName().equals("java.time"));
    }

    ConstantText of(@Nullable Object value) {
        if (value == null) {
            return ConstantText.plain("null");
        }
        if (!entered.add(value)) {
            return ConstantText.plain("this");
        }
        ConstantText content = content(value);
        entered.remove(value);
        return new ConstantText(content.shown(), code(value) + " " + content.exact());
    }

    /** The class may be a subclass that the algorithm does not name, so that its hash lacks this code. */
    private static String code(Object value) {
        Class<?> type = value.getClass();
        if (type.isHidden()) {
            return CodeIdentity.isOfJdk(type) ? "" : CodeIdentity.of(type.getNestHost());
        }
        return CodeIdentity.isOfJdk(type) || type.isArray() || SPELLED.contains(type)
                ? type.getName()
                : CodeIdentity.of(type);
    }

    private ConstantText content(Object value) {
        Class<?> type = value.getClass();
        if (value instanceof String || value instanceof Character) {
            return ConstantText.plain(quoted(value.toString()));
        }
        if (value instanceof Enum<?> constant) {
            return ConstantText.plain(constant.name());
        }
        if (value instanceof Class<?> named) {
            return ConstantText.plain(named.getName() + ".class");
        }
        if (SPELLED.contains(type)
                || type == BitSet.class
                || (spellsAtoms && Atom.of(type).isPresent())) {
            return ConstantText.plain(value.toString());
        }
        if (type.isHidden()) {
            return lambda(value);
        }
        if (!CodeIdentity.isOfJdk(type) && !type.isArray() && ValueKind.of(type) != ValueKind.PID_MAP) {
            return joined(simpleName(type) + "[", members(value), "]");
        }
        return CompositeValues.isComposite(value) ? container(value) : ConstantText.plain("a " + simpleName(type));
    }

    private List<ConstantText> members(Object object) {
        List<ConstantText> members = new ArrayList<>();
        for (Field field : fields(object.getClass())) {
            Object value = Snapshot.read(field, object);
            if (StateFields.isOfCompiler(field)) {
                ofEnclosing(value).forEach((name, text) -> members.add(pair(ConstantText.plain(name), text)));
            } else {
                members.add(pair(ConstantText.plain(name(field)), of(value)));
            }
        }
        return members;
    }

    private ConstantText container(Object value) {
        @Nullable Object[] parts = CompositeValues.of(value);
        boolean isMap = value instanceof Map<?, ?>;
        List<ConstantText> texts = new ArrayList<>();
        for (int i = 0; i < parts.length; i += isMap ? 2 : 1) {
            texts.add(isMap ? pair(of(parts[i]), of(parts[i + 1])) : of(parts[i]));
        }
        ConstantText text = isMap || value instanceof Set<?> ? joined("{", texts, "}") : joined("[", texts, "]");
        Object order = value instanceof SortedSet<?> set
                ? set.comparator()
                : value instanceof SortedMap<?, ?> map ? map.comparator() : null;
        return order == null
                ? text
                : new ConstantText(
                        text.shown(), text.exact() + " by " + of(order).exact());
    }

    /** A lambda is known by its method and by what it has captured. Only a serialisable one names its method. */
    private ConstantText lambda(Object lambda) {
        Optional<SerializedLambda> form = SerializedLambdas.of(lambda);
        if (form.isEmpty()) {
            ConstantText captured = joined("lambda[", members(lambda), "]");
            return new ConstantText(captured.shown(), lambda.getClass().getName() + captured.exact());
        }
        List<ConstantText> captured = new ArrayList<>();
        for (int i = 0; i < form.get().getCapturedArgCount(); i++) {
            captured.add(of(form.get().getCapturedArg(i)));
        }
        String owner = form.get().getImplClass();
        String method =
                owner.substring(owner.lastIndexOf('/') + 1) + "::" + form.get().getImplMethodName();
        ConstantText text = captured.isEmpty() ? ConstantText.plain(method) : joined(method + "[", captured, "]");
        return new ConstantText(text.shown(), owner + form.get().getImplMethodSignature() + text.exact());
    }

    private static ConstantText pair(ConstantText key, ConstantText value) {
        return new ConstantText(key.shown() + "=" + value.shown(), key.exact() + "=" + value.exact());
    }

    private static ConstantText joined(String open, List<ConstantText> parts, String close) {
        return new ConstantText(
                parts.stream().map(ConstantText::shown).collect(Collectors.joining(", ", open, close)),
                parts.stream().map(ConstantText::exact).collect(Collectors.joining(", ", open, close)));
    }

    /** On one line, and so that no two texts look alike. */
    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c) || Character.isSurrogate(c)) {
                quoted.append(String.format("\\u%04x", (int) c));
            } else {
                quoted.append(c == '"' || c == '\\' ? "\\" : "").append(c);
            }
        }
        return quoted.append('"').toString();
    }

    private static String simpleName(Class<?> type) {
        return type.isAnonymousClass()
                ? type.getName().substring(type.getName().lastIndexOf('.') + 1)
                : type.getSimpleName();
    }
}
