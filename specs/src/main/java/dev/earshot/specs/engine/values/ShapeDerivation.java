package dev.earshot.specs.engine.values;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.Shape.Kind;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Derives the shape of one type, and of all that it names. The shapes form a graph, with a cycle for each recursive type.
 * A shape is immutable if it reaches nothing that can change, and fixed if it reaches no cycle either, nor a number
 * that may have subclasses.
 */
final class ShapeDerivation {
    /** A type of the JDK is open if it is a supertype of one of these, as {@code Comparable} and {@code Iterable} are. */
    private static final List<Class<?>> TYPICAL_VALUES = List.of(
            Integer.class,
            String.class,
            Enum.class,
            Record.class,
            Instant.class,
            LinkedList.class,
            TreeSet.class,
            TreeMap.class);

    /** No subtype of these is a value, unless it is one of the JDK's collections. */
    private static final List<Class<?>> NO_VALUES =
            List.of(RoundProcess.class, Round.class, Mailbox.class, Collection.class, Map.class);

    private final Map<ValueType, Shape> known = new HashMap<>();
    private final List<Shape> all = new ArrayList<>();
    /** Null if no type variable is that of the algorithm. */
    private final @Nullable TypeResolver scope;
    /** Whether type arguments grow without end. The classes of the objects then give the shapes of generic parts. */
    private final boolean expands;
    /** Whether it need not look into a class that may have subclasses, since no type is to be refused. */
    private final boolean isLazy;

    private final Shape shape;

    ShapeDerivation(ValueType type, @Nullable TypeResolver scope) {
        this(TypePath.of(type), scope, false);
    }

    private ShapeDerivation(TypePath root, @Nullable TypeResolver scope, boolean isOfObject) {
        this.scope = scope;
        this.isLazy = isOfObject;
        this.expands = root.expansion().isPresent();
        this.shape = isOfObject ? exact(root, Shape.kindOf(root.type().raw())) : declared(root, true);
        spreadMutability();
    }

    /** The shape of the objects of exactly this class, with its type variables open. */
    static Shape ofClass(Class<?> type) {
        Kind kind = Shape.kindOf(type);
        if (kind == Kind.PRODUCT || type.isArray()) {
            return new ShapeDerivation(TypePath.of(ValueType.of(type)), null, true).shape;
        }
        Shape shape = new Shape(kind, type);
        shape.parts = kind == Kind.CONTAINER ? new Shape[] {Shape.ANY} : shape.parts;
        shape.isImmutable = kind == Kind.ATOM;
        shape.isFixed = kind == Kind.ATOM;
        return shape;
    }

    Shape shape() {
        return shape;
    }

    /** The first type that was met of which there can be no value. */
    Optional<Class<?>> foreign() {
        return all.stream().filter(it -> it.kind == Kind.FOREIGN).findFirst().map(it -> it.raw);
    }

    private Shape declared(TypePath place, boolean isRoot) {
        ValueType type = place.type();
        Shape found = known.get(type);
        if (found != null) {
            return found;
        }
        Kind kind = declaredKind(type);
        if (expands && !isRoot && kind != Kind.ATOM && !type.arguments().isEmpty()) {
            return Shape.ANY;
        }
        Shape made = added(kind, type);
        known.put(type, made);
        if (kind != Kind.OPEN) {
            return completed(made, kind == Kind.ATOM ? List.of() : place.parts(), staysAsItIs(made));
        }
        if (type.kind() == ValueKind.OBJECT) {
            made.parts = isLazy ? made.parts : new Shape[] {exact(place, Kind.PRODUCT)};
            return made;
        }
        boolean isClosed = type.kind() == ValueKind.SEALED
                ? Modifier.isAbstract(type.raw().getModifiers())
                : scope != null && scope.isOpaque(type);
        return completed(made, place.parts(), isClosed);
    }

    private Shape exact(TypePath place, Kind kind) {
        Shape made = added(kind, place.type());
        return completed(made, place.parts(), staysAsItIs(made));
    }

    private Shape added(Kind kind, ValueType type) {
        Shape made = new Shape(kind, type.raw());
        all.add(made);
        return made;
    }

    private static boolean staysAsItIs(Shape shape) {
        return shape.kind == Kind.ATOM || (shape.kind == Kind.PRODUCT && !Shape.isChangingProduct(shape.raw));
    }

    /** A shape is not fixed before it is completed, so one on a cycle never is. */
    private Shape completed(Shape made, List<TypePath> parts, boolean staysAsItIs) {
        made.parts = new Shape[parts.size()];
        for (int i = 0; i < made.parts.length; i++) {
            made.parts[i] = declared(parts.get(i), false);
        }
        made.isImmutable = staysAsItIs;
        made.isFixed = staysAsItIs && !Atom.isExtensibleNumber(made.raw) && allParts(made, part -> part.isFixed);
        return made;
    }

    private void spreadMutability() {
        boolean hasSpread = true;
        while (hasSpread) {
            hasSpread = false;
            for (Shape each : all) {
                if (each.isImmutable && !allParts(each, part -> part.isImmutable)) {
                    each.isImmutable = false;
                    hasSpread = true;
                }
            }
        }
    }

    private static boolean allParts(Shape shape, Predicate<Shape> such) {
        for (Shape part : shape.parts) {
            if (!such.test(part)) {
                return false;
            }
        }
        return true;
    }

    private static Kind declaredKind(ValueType type) {
        Class<?> raw = type.raw();
        if (type.kind() == ValueKind.VARIABLE || raw == Object.class) {
            return Kind.OPEN;
        }
        Kind kind = Shape.kindOf(raw);
        if (kind == Kind.ATOM) {
            return kind;
        }
        boolean isOfJdk = ObjectReflection.isOfJdk(raw);
        return switch (type.kind()) {
            case SEALED -> Kind.OPEN;
            case OBJECT -> isOfJdk || Modifier.isFinal(raw.getModifiers()) ? kind : Kind.OPEN;
            case OTHER -> {
                boolean mayHaveValues = isOfJdk
                        ? TYPICAL_VALUES.stream().anyMatch(raw::isAssignableFrom)
                        : Modifier.isAbstract(raw.getModifiers())
                                && NO_VALUES.stream().noneMatch(it -> it.isAssignableFrom(raw));
                yield mayHaveValues ? Kind.OPEN : Kind.FOREIGN;
            }
            default -> kind;
        };
    }
}
