package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.Vocabulary;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Derives the layouts of fields from their types. */
final class Layouts {
    private static final Set<Class<?>> INTEGERS = Set.of(
            int.class,
            long.class,
            short.class,
            byte.class,
            Integer.class,
            Long.class,
            Short.class,
            Byte.class,
            BigInteger.class);

    /** How deep a type may be nested in itself, as in a pair of pairs. */
    private static final int DEEPEST = 3;

    /** Whose values are kept: functions of one process, or of a receiver and a sender. */
    private record Owner(List<Sort> at, Role role) {
        static final Owner STATE = new Owner(List.of(Sort.PID), Role.STATE);
        static final Owner ENTRY = new Owner(List.of(Sort.PID, Sort.PID), Role.STATE);
        static final Owner INPUT = new Owner(List.of(Sort.PID), Role.ENVIRONMENT);
        static final Owner MESSAGE = new Owner(List.of(Sort.PID, Sort.PID), Role.ENVIRONMENT);
        static final Owner MESSAGE_ENTRY = new Owner(List.of(Sort.PID, Sort.PID, Sort.PID), Role.ENVIRONMENT);

        boolean isEntry() {
            return this == ENTRY || this == MESSAGE_ENTRY;
        }

        Function function(String name, Sort result) {
            return Function.of(name, at, result, role);
        }

        Function predicate(String name) {
            List<Sort> sorts = new ArrayList<>(at);
            sorts.add(Sort.PID);
            return Function.of(name, sorts, Sort.BOOL, role);
        }
    }

    private final Map<TypeVariable<?>, Type> bound = new HashMap<>();
    private final Set<String> taken = new HashSet<>(Vocabulary.TAKEN);
    /** The classes of the process, whose type variables are the types of its values. */
    private final Set<Class<?>> process = new HashSet<>();
    /** What is laid out at the moment, from the outermost on. */
    private final Deque<Class<?>> within = new ArrayDeque<>();

    /** Whether all that arrives was once sent. A liar could send a map of another length, which no layout holds. */
    private final boolean isLate;

    Layouts(Class<?> process, boolean isLate) {
        this.isLate = isLate;
        for (Class<?> c = process; c != RoundProcess.class; c = c.getSuperclass()) {
            this.process.add(c);
            bind(c.getGenericSuperclass(), bound);
        }
    }

    private static void bind(Type type, Map<TypeVariable<?>, Type> bindings) {
        if (type instanceof ParameterizedType generic) {
            TypeVariable<?>[] variables = ((Class<?>) generic.getRawType()).getTypeParameters();
            for (int i = 0; i < variables.length; i++) {
                bindings.put(variables[i], generic.getActualTypeArguments()[i]);
            }
        }
    }

    /** The name, or one like it that has not been given out. */
    String unused(String name) {
        String candidate = name;
        for (int i = 2; taken.contains(candidate) || taken.contains(candidate + "0"); i++) {
            candidate = name + "_" + i;
        }
        taken.add(candidate);
        // the name of the field in the initial state
        taken.add(candidate + "0");
        return candidate;
    }

    Layout ofField(Field field) {
        try {
            return of(
                    unused(field.getName()),
                    field.getGenericType(),
                    field.getType().isPrimitive(),
                    bound,
                    Owner.STATE);
        } catch (Unreadable problem) {
            throw new Unreadable("field " + field.getName() + ": " + problem.getMessage());
        }
    }

    /** The input, which neither is nor holds null; absent if it is {@code Void}. */
    Optional<Layout> ofInput() {
        Type type = resolved(RoundProcess.class.getTypeParameters()[0], bound);
        return type == Void.class ? Optional.empty() : Optional.of(of("input", type, true, bound, Owner.INPUT));
    }

    /**
     * What may arrive in place of the messages of a round: neither null nor something that holds null.
     *
     * @param type that of the messages
     * @param bindings what type variables stand for in it, besides those of the process
     */
    Layout ofMessages(Type type, Map<TypeVariable<?>, Type> bindings) {
        Map<TypeVariable<?>, Type> known = new HashMap<>(bound);
        bindings.forEach((variable, argument) -> {
            if (argument != variable) {
                known.put(variable, argument);
            }
        });
        return of(unused("said"), type, true, known, Owner.MESSAGE);
    }

    private static Type resolved(Type type, Map<TypeVariable<?>, Type> bindings) {
        Type result = type;
        while (result instanceof TypeVariable<?> && bindings.containsKey(result)) {
            result = bindings.get(result);
        }
        return result;
    }

    /**
     * A layout whose functions are called by the name, which has been given out, or are called by names that begin with
     * it and are given out here; nullable unless it is known to be set.
     */
    private Layout of(String name, Type declared, boolean set, Map<TypeVariable<?>, Type> bindings, Owner owner) {
        Type type = resolved(declared, bindings);
        if (!set) {
            Layout content = of(name, type, true, bindings, owner);
            return new Layout.Maybe(owner.function(unused(name + ".set"), Sort.BOOL), content, false);
        }
        if (type instanceof TypeVariable<?> variable) {
            if (Casts.VALUES.stream().anyMatch(known -> known.getSimpleName().equals(variable.getName()))) {
                throw new Unreadable("a type variable called " + variable.getName()
                        + ", as a class of the JDK is, whose values would be taken for its objects; call it V");
            }
            if (!process.contains(variable.getGenericDeclaration())) {
                throw new Unreadable("the type variable " + variable.getName() + " of "
                        + variable.getGenericDeclaration()
                        + ", of which it is not known here what it stands for; name the type, or let the algorithm have the"
                        + " type variable");
            }
            return new Layout.Plain(owner.function(name, new Sort.Values(variable.getName())), Comparable.class);
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() == Optional.class) {
            Layout content = of(unused(name + ".value"), generic.getActualTypeArguments()[0], true, bindings, owner);
            return new Layout.Maybe(owner.function(unused(name + ".present"), Sort.BOOL), content, true);
        }
        if (type instanceof ParameterizedType generic && generic.getRawType() == PidMap.class) {
            if (owner != Owner.STATE && !(isLate && owner == Owner.MESSAGE)) {
                throw new Unreadable("a PidMap in "
                        + (owner.isEntry()
                                ? "another one"
                                : owner == Owner.INPUT ? "an input" : "a message that may be altered")
                        + "; use numbers, enums, values, options or records there");
            }
            Owner entry = owner == Owner.STATE ? Owner.ENTRY : Owner.MESSAGE_ENTRY;
            return new Layout.Table(of(name, generic.getActualTypeArguments()[0], true, bindings, entry));
        }
        Map<TypeVariable<?>, Type> inner = new HashMap<>(bindings);
        bind(type, inner);
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        if (raw instanceof Class<?> c) {
            return ofClass(name, c, inner, owner);
        }
        throw new Unreadable(
                "a field of type " + type.getTypeName() + "; use a type variable, a number, an enum or a record");
    }

    private Layout ofClass(String name, Class<?> type, Map<TypeVariable<?>, Type> bindings, Owner owner) {
        if (type == boolean.class || type == Boolean.class) {
            return new Layout.Plain(owner.function(name, Sort.BOOL), type);
        }
        if (INTEGERS.contains(type)) {
            return new Layout.Plain(owner.function(name, Sort.INT), type);
        }
        if (type == Pid.class) {
            return new Layout.Plain(owner.function(name, Sort.PID), type);
        }
        if (type == PidSet.class) {
            if (owner.isEntry()) {
                throw new Unreadable("a PidSet in a PidMap; use numbers, enums, values, options or records there");
            }
            return new Layout.Members(owner.predicate(name));
        }
        if (type.isEnum()) {
            return new Layout.Plain(owner.function(name, Constants.sort(type)), type);
        }
        if (Casts.VALUES.contains(type)) {
            return new Layout.Plain(owner.function(name, new Sort.Values(type.getSimpleName())), Comparable.class);
        }
        if (Collections.frequency(within, type) >= DEEPEST) {
            throw new Unreadable("type " + type.getSimpleName()
                    + " holds itself, so that its values have no largest size; keep what is needed of it in fields");
        }
        within.push(type);
        try {
            return ofParts(name, type, bindings, owner);
        } finally {
            within.pop();
        }
    }

    private Layout ofParts(String name, Class<?> type, Map<TypeVariable<?>, Type> bindings, Owner owner) {
        if (type.isRecord()) {
            List<Layout> components = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                String part = unused(name + "." + component.getName());
                boolean set = component.getType().isPrimitive()
                        || owner == Owner.INPUT
                        || owner == Owner.MESSAGE
                        || owner == Owner.MESSAGE_ENTRY;
                components.add(of(part, component.getGenericType(), set, bindings, owner));
            }
            return new Layout.Product(type, components);
        }
        if (type.isSealed()) {
            return choice(name, type, bindings, owner);
        }
        if (Set.of(float.class, double.class, Float.class, Double.class).contains(type)) {
            throw Instructions.floating();
        }
        throw new Unreadable("type " + type.getName()
                + " cannot be kept in a proof; use numbers, enums, records, Optional, Pid or a type variable");
    }

    private Layout choice(String name, Class<?> type, Map<TypeVariable<?>, Type> bindings, Owner owner) {
        List<Layout.Case> cases = new ArrayList<>();
        for (Class<?> permitted : leaves(type, new ArrayList<>())) {
            String part = unused(name + "." + permitted.getSimpleName());
            cases.add(new Layout.Case(
                    permitted, ofClass(part, permitted, caseBindings(permitted, type, bindings), owner)));
        }
        List<String> names =
                cases.stream().map(each -> each.type().getSimpleName()).toList();
        if (names.stream().distinct().count() < names.size()) {
            throw new Unreadable("type " + type.getSimpleName() + " permits " + names
                    + ", of which two have the same name; give each class a simple name of its own");
        }
        Sort kinds = new Sort.Enumeration(type.getSimpleName(), names);
        return new Layout.Choice(owner.function(unused(name + ".kind"), kinds), cases);
    }

    /** The type variables of a permitted class, by what it passes on to the sealed type. */
    private static Map<TypeVariable<?>, Type> caseBindings(
            Class<?> permitted, Class<?> sealed, Map<TypeVariable<?>, Type> bindings) {
        Map<TypeVariable<?>, Type> inner = new HashMap<>(bindings);
        for (Type parent : permitted.getGenericInterfaces()) {
            if (parent instanceof ParameterizedType generic && generic.getRawType() == sealed) {
                for (int i = 0; i < generic.getActualTypeArguments().length; i++) {
                    if (generic.getActualTypeArguments()[i] instanceof TypeVariable<?> own) {
                        inner.put(own, resolved(sealed.getTypeParameters()[i], bindings));
                    }
                }
            }
        }
        return inner;
    }

    private static List<Class<?>> leaves(Class<?> type, List<Class<?>> found) {
        for (Class<?> permitted : type.getPermittedSubclasses()) {
            if (permitted.isSealed() && !permitted.isRecord() && !permitted.isEnum()) {
                leaves(permitted, found);
            } else {
                found.add(permitted);
            }
        }
        return found;
    }
}
