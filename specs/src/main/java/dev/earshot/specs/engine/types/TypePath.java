package dev.earshot.specs.engine.types;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A type inside another, with the path to it. Its searches end on every type, and find what an engine must refuse. */
public final class TypePath {
    private final @Nullable TypePath parent;
    private final String step;
    private final ValueType type;

    private TypePath(@Nullable TypePath parent, String step, ValueType type) {
        this.parent = parent;
        this.step = step;
        this.type = type;
    }

    /** The outermost place. */
    public static TypePath of(ValueType type) {
        return new TypePath(null, "", type);
    }

    /** The type at this place. */
    public ValueType type() {
        return type;
    }

    /** The components that lead here, as in {@code Log.tail, Entry.value}; empty outside all records. */
    public String path() {
        Deque<String> steps = new ArrayDeque<>();
        for (TypePath place = this; place != null; place = place.parent) {
            if (!place.step.isEmpty()) {
                steps.push(place.step);
            }
        }
        return String.join(", ", steps.stream().distinct().toList());
    }

    /** The path in parentheses, to follow the name of the type in a message; empty if the path is. */
    public String where() {
        return path().isEmpty() ? "" : " (at " + path() + ")";
    }

    /** The places directly inside: components, permitted subtypes, and the contents of options and containers. */
    public List<TypePath> parts() {
        return switch (type.kind()) {
            case RECORD, OBJECT ->
                type.components().stream()
                        .map(each -> new TypePath(this, type.raw().getSimpleName() + "." + each.name(), each.type()))
                        .toList();
            case SEALED -> inside(type.permitted());
            case OPTIONAL_NUMBER -> inside(List.of(type.content()));
            case OPTIONAL, PID_MAP, LIST, SET, MAP, COLLECTION, ARRAY -> inside(type.arguments());
            default -> List.of();
        };
    }

    /** The places of {@link ValueType#alternatives}. */
    public List<TypePath> alternatives() {
        return inside(type.alternatives());
    }

    private List<TypePath> inside(List<ValueType> types) {
        return types.stream().map(each -> new TypePath(this, "", each)).toList();
    }

    /** The first place, depth first, with such a type; or the first at which a type expands without end. */
    public Optional<TypePath> first(Predicate<ValueType> such) {
        return search(place -> place.expands() || such.test(place.type), TypePath::parts);
    }

    /** The first place at which a type expands without end. */
    public Optional<TypePath> expansion() {
        return first(type -> false);
    }

    /** Whether the type here holds itself with ever larger arguments, so that it holds infinitely many types. */
    public boolean expands() {
        return type.isOvergrown() && isDeclared();
    }

    /** Whether the parts come from a declaration, and not just from the arguments. Only such a type can hold itself. */
    private boolean isDeclared() {
        return type.kind() == ValueKind.RECORD || type.kind() == ValueKind.OBJECT || type.kind() == ValueKind.SEALED;
    }

    /** The first place at which a type holds itself, with the same arguments or with larger ones. */
    public Optional<TypePath> recursion() {
        return search(place -> place.expands() || (place.isDeclared() && place.repeats()), TypePath::parts);
    }

    private boolean repeats() {
        for (TypePath outer = parent; outer != null; outer = outer.parent) {
            if (outer.type.equals(type)) {
                return true;
            }
        }
        return false;
    }

    /**
     * The first such type that is named in this one or in the declarations that it leads to. Each class is entered once,
     * without its arguments, so this covers all of a type that expands. It also finds arguments that no value holds.
     */
    public Optional<TypePath> firstNamed(Predicate<ValueType> such) {
        return search(place -> such.test(place.type), TypePath::named);
    }

    private List<TypePath> named() {
        ValueType declaration = ValueType.of(type.raw());
        if (type.kind() == ValueKind.VARIABLE || type.kind() == ValueKind.ARRAY || type.equals(declaration)) {
            return type.kind() == ValueKind.SEALED ? inside(declarations(type.permitted())) : parts();
        }
        List<ValueType> named = new ArrayList<>(type.arguments());
        named.add(declaration);
        return inside(named);
    }

    private static List<ValueType> declarations(List<ValueType> types) {
        return types.stream().map(each -> ValueType.of(each.raw())).toList();
    }

    private Optional<TypePath> search(Predicate<TypePath> such, Function<TypePath, List<TypePath>> next) {
        Set<ValueType> entered = new HashSet<>();
        Deque<TypePath> open = new ArrayDeque<>(List.of(this));
        while (!open.isEmpty()) {
            TypePath place = open.pop();
            if (such.test(place)) {
                return Optional.of(place);
            }
            List<TypePath> parts = !place.isDeclared() || entered.add(place.type) ? next.apply(place) : List.of();
            for (int i = parts.size() - 1; i >= 0; i--) {
                open.push(parts.get(i));
            }
        }
        return Optional.empty();
    }
}
