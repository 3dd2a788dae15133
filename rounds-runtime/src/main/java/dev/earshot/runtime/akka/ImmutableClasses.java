package dev.earshot.runtime.akka;

import akka.actor.typed.ActorRef;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.ValueType;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The classes whose objects are immutable, with all that they hold. */
@NullMarked
final class ImmutableClasses {
    /** Types outside the model that are specified to be immutable, as those of {@code java.time} are. */
    private static final List<Class<?>> SPECIFIED = List.of(
            ActorRef.class,
            akka.actor.ActorRef.class,
            BigDecimal.class,
            Currency.class,
            InetAddress.class,
            Locale.class,
            Path.class,
            URI.class,
            UUID.class);

    private static final ClassValue<Boolean> KNOWN = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return type == Object.class
                    || isSpecified(type)
                    || TypePath.of(ValueType.of(type))
                            .first(ImmutableClasses::mayChange)
                            .isEmpty();
        }
    };

    private ImmutableClasses() {}

    /** Whether the class of the value is one. If not, the value itself may still be immutable. */
    static boolean has(Object value) {
        return KNOWN.get(value.getClass());
    }

    /** Whether a place of this type may hold an object that can change, apart from its parts. */
    private static boolean mayChange(ValueType type) {
        int modifiers = type.raw().getModifiers();
        return switch (type.kind()) {
            case OBJECT, VARIABLE -> true;
            case SEALED -> !Modifier.isAbstract(modifiers);
            case OTHER -> !(Modifier.isFinal(modifiers) && isSpecified(type.raw()));
            default -> type.kind().isContainer();
        };
    }

    private static boolean isSpecified(Class<?> type) {
        return (type.getPackageName().equals("java.time") && !type.isArray())
                || SPECIFIED.stream().anyMatch(known -> known.isAssignableFrom(type));
    }
}
