package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.MentionedConstants;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.lang.reflect.Field;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Derives the layouts of fields from their types. */
final class Layouts {
    /** The most parts that one value may have; a proof has a function for each. */
    private static final int MOST_PARTS = 1_000;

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

    private final TypeResolver scope;
    private final Set<String> taken = new HashSet<>(Vocabulary.TAKEN);
    /** The classes of the process, whose type variables are the types of its values. */
    private final Set<Class<?>> process = new HashSet<>();
    /** How many parts of the value at hand are laid out. */
    private int parts;

    boolean hasCollections;

    /** Whether all that arrives was once sent. A liar could send a map of another length, which no layout holds. */
    private final boolean isLate;

    /** The string constants of the code, in their order. */
    final Supplier<Sort.Enumeration> texts;

    private final boolean isAltered;

    /** Whether strings come from outside. Otherwise each is a constant of the code, as no operation makes one. */
    boolean hasOpenTexts() {
        return isAltered || hasText(TypePath.of(scope.input()));
    }

    private static boolean hasText(TypePath place) {
        return place.type().kind() == ValueKind.STRING
                || place.recursion().isPresent()
                || (place.type().kind() == ValueKind.SEALED ? place.alternatives() : place.parts())
                        .stream().anyMatch(Layouts::hasText);
    }

    Layouts(Protocol<?> protocol, boolean isLate) {
        Class<?> process = protocol.type();
        this.isAltered = protocol.isAltered();
        this.texts = () -> new Sort.Enumeration(
                "String",
                Stream.concat(
                                Stream.of(""),
                                MentionedConstants.of(protocol).stream()
                                        .filter(String.class::isInstance)
                                        .map(String.class::cast))
                        .distinct()
                        .sorted()
                        .map(text -> '"' + text + '"')
                        .toList());
        this.isLate = isLate;
        this.scope = TypeResolver.of(process);
        for (Class<?> c = process; c != RoundProcess.class; c = c.getSuperclass()) {
            this.process.add(c);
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

    Layout ofField(SequencePart part, Field field) {
        try {
            return whole(
                    unused(part.prefix() + field.getName()),
                    part.scope(scope).field(field),
                    field.getType().isPrimitive(),
                    Owner.STATE);
        } catch (Unreadable problem) {
            throw Unreadable.ofField(field, problem);
        }
    }

    /** The input, which neither is nor holds null; absent if it is {@code Void}. */
    Optional<Layout> ofInput() {
        ValueType type = scope.input();
        try {
            return type.kind() == ValueKind.VOID
                    ? Optional.empty()
                    : Optional.of(whole("input", type, true, Owner.INPUT));
        } catch (Unreadable problem) {
            throw new Unreadable("the input: " + problem.getMessage());
        }
    }

    /** What may arrive in place of the messages of a round: neither null nor something that holds null. */
    Layout ofMessages(SequencePart part, Class<?> round) {
        return whole(unused("said"), part.scope(scope).message(round), true, Owner.MESSAGE);
    }

    private Layout whole(String name, ValueType type, boolean set, Owner owner) {
        TypePath.of(type).recursion().ifPresent(place -> {
            throw new Unreadable("type " + place.type().raw().getSimpleName() + " is recursive" + place.where()
                    + ", so its values have no size limit; keep only what you need of it in fields");
        });
        parts = 0;
        return of(name, TypePath.of(type), set, owner);
    }

    /**
     * A layout whose functions are called by the name, which has been given out, or are called by names that begin with
     * it and are given out here; nullable unless it is known to be set.
     */
    private Layout of(String name, TypePath place, boolean set, Owner owner) {
        if (!set) {
            Layout content = of(name, place, true, owner);
            return new Layout.Maybe(owner.function(unused(name + ".set"), Sort.BOOL), content, false);
        }
        if (++parts > MOST_PARTS) {
            throw new Unreadable("a value has more than " + MOST_PARTS
                    + " components, which is the limit for proofs; use smaller types");
        }
        ValueType type = place.type();
        // a queue from outside could be a PriorityQueue
        if (type.kind() == ValueKind.COLLECTION
                && owner.role() == Role.STATE
                && Datum.Origin.of(type.raw()).isQueue()) {
            return keyed(name, place, owner);
        }
        return switch (type.kind()) {
            case BOOLEAN -> new Layout.Plain(owner.function(name, Sort.BOOL), type.raw());
            case BYTE, SHORT, INT, LONG, BIG_INTEGER -> new Layout.Plain(owner.function(name, Sort.INT), type.raw());
            case PID -> new Layout.Plain(owner.function(name, Sort.PID), type.raw());
            case ENUM -> new Layout.Plain(owner.function(name, Constants.sort(type.raw())), type.raw());
            case STRING ->
                !hasOpenTexts()
                        ? new Layout.Plain(owner.function(name, texts.get()), String.class)
                        : values(name, type.raw().getSimpleName(), owner);
            case VARIABLE -> values(name, nameOf(type.variable()), owner);
            case PID_SET -> members(name, place, owner);
            case PID_MAP -> table(name, place, owner);
            case OPTIONAL -> {
                Layout content = of(unused(name + ".value"), place.parts().get(0), true, owner);
                yield new Layout.Maybe(owner.function(unused(name + ".present"), Sort.BOOL), content, true);
            }
            case SET, MAP, LIST, ARRAY -> keyed(name, place, owner);
            case OBJECT -> {
                if (owner.role() != Role.STATE || !ClassFiles.isHelper(type.raw())) {
                    throw new Unreadable("type " + type.raw().getTypeName() + place.where()
                            + " cannot be kept in a proof here; use a record, or a Set");
                }
                hasCollections = true;
                yield product(name, place, owner);
            }
            case RECORD -> product(name, place, owner);
            case OPTIONAL_NUMBER ->
                new Layout.Product(
                        type.raw(),
                        List.of(of(
                                unused(name + ".value"),
                                TypePath.of(ValueType.of(
                                        Convert.box(place.parts().get(0).type().raw()))),
                                false,
                                owner)));
            case SEALED -> choice(name, place, owner);
            case FLOAT, DOUBLE -> throw Instructions.floating();
            case CHAR, VOID, COLLECTION, OTHER ->
                throw new Unreadable(
                        "type " + type.raw().getTypeName() + place.where()
                                + " cannot be kept in a proof; use numbers, enums, records, sealed interfaces, lists, sets, maps, Optional, Pid or a type variable");
        };
    }

    private static Layout values(String name, String sort, Owner owner) {
        return new Layout.Plain(owner.function(name, new Sort.Values(sort)), Comparable.class);
    }

    private String nameOf(TypeVariable<?> variable) {
        if (variable.getName().equals("String")) {
            throw new Unreadable("the type variable " + variable.getName()
                    + " has the name of a JDK class; rename it, for example to V");
        }
        if (!process.contains(variable.getGenericDeclaration())) {
            throw new Unreadable("the type variable " + variable.getName() + " of " + variable.getGenericDeclaration()
                    + " cannot be resolved here; name the type, or declare the type variable on the algorithm");
        }
        return variable.getName();
    }

    private static Layout members(String name, TypePath place, Owner owner) {
        if (owner.isEntry()) {
            throw new Unreadable(
                    "a PidSet in a PidMap" + place.where() + "; use numbers, enums, values, options or records there");
        }
        return new Layout.Members(owner.predicate(name));
    }

    private Layout table(String name, TypePath place, Owner owner) {
        if (owner != Owner.STATE && !(isLate && owner == Owner.MESSAGE)) {
            throw new Unreadable("a PidMap in "
                    + (owner.isEntry()
                            ? "another one"
                            : owner == Owner.INPUT ? "an input" : "a message that may be altered")
                    + place.where() + "; use numbers, enums, values, options or records there");
        }
        return new Layout.Table(
                of(name, place.parts().get(0), true, owner == Owner.STATE ? Owner.ENTRY : Owner.MESSAGE_ENTRY));
    }

    private Layout keyed(String name, TypePath place, Owner owner) {
        Datum.Origin origin = Datum.Origin.of(place.type().raw());
        if (owner == Owner.MESSAGE
                || owner == Owner.MESSAGE_ENTRY
                || origin.mayCompare() && owner.role() != Role.STATE) {
            throw new Unreadable("a " + origin.type().getSimpleName() + " in "
                    + (owner == Owner.INPUT ? "an input" : "a message that may be altered") + place.where()
                    + "; use records, Slots or PidSet there");
        }
        hasCollections = true;
        Owner none = new Owner(List.of(), Role.ENVIRONMENT);
        Layout key = origin.isIndexed()
                ? new Layout.Plain(none.function("index", Sort.INT), Integer.class)
                : of(unused(name + ".key"), place.parts().get(0), true, none);
        if (!isFlat(key)) {
            throw new Unreadable("a stored set or map with keys of "
                    + place.parts().get(0).type().raw().getSimpleName()
                    + "; use numbers, enums, values, Pid or records of these");
        }
        Owner entry = new Owner(
                Stream.concat(owner.at().stream(), key.functions().stream().map(Function::result))
                        .toList(),
                owner.role());
        Function extent = origin.isIndexed()
                ? owner.function(name + Layout.Keyed.LENGTH, Sort.INT)
                : entry.function(unused(name + ".has"), Sort.BOOL);
        if (origin.family() == Set.class) {
            return new Layout.Keyed(origin.type(), key, extent, Optional.empty(), Optional.empty());
        }
        TypePath element = place.parts().get(place.parts().size() - 1);
        boolean isSet = !origin.type().isArray() || element.type().raw().isPrimitive() || owner.role() != Role.STATE;
        Layout content = of(unused(name + ".at"), element, isSet, entry);
        return new Layout.Keyed(
                origin.type(),
                key,
                extent,
                Optional.of(
                        content instanceof Layout.Plain plain
                                ? new Layout.Plain(plain.function(), Convert.box(plain.type()))
                                : content),
                Optional.empty());
    }

    private static boolean isFlat(Layout key) {
        return key instanceof Layout.Plain
                || key instanceof Layout.Product product
                        && product.components().stream().allMatch(Layouts::isFlat);
    }

    private Layout product(String name, TypePath place, Owner owner) {
        List<Layout> components = new ArrayList<>();
        for (TypePath part : place.parts()) {
            String component = place.type().components().get(components.size()).name();
            boolean set = part.type().raw().isPrimitive() || owner.role() == Role.ENVIRONMENT;
            components.add(of(unused(name + "." + component), part, set, owner));
        }
        return new Layout.Product(place.type().raw(), components);
    }

    private Layout choice(String name, TypePath place, Owner owner) {
        String sealed = place.type().raw().getSimpleName();
        List<Layout.Case> cases = new ArrayList<>();
        for (TypePath alternative : place.alternatives()) {
            Class<?> type = alternative.type().raw();
            cases.add(new Layout.Case(type, of(unused(name + "." + type.getSimpleName()), alternative, true, owner)));
        }
        List<String> names =
                cases.stream().map(each -> each.type().getSimpleName()).toList();
        if (names.stream().distinct().count() < names.size()) {
            throw new Unreadable("type " + sealed + " permits " + names
                    + ", of which two have the same name; give each class a simple name of its own");
        }
        return new Layout.Choice(owner.function(unused(name + ".kind"), new Sort.Enumeration(sealed, names)), cases);
    }
}
