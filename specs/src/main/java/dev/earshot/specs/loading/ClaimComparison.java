package dev.earshot.specs.loading;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.lang.constant.Constable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Compares the claims of two runs of {@code specify}. Two claims are the same if they have the same code and read the
 * same captured values, whatever their names. Two terminations are the same if one line has stated them.
 */
@NullMarked
final class ClaimComparison {
    /** The pairs that are being compared, since captured objects may form a cycle. */
    private final IdentityHashMap<Object, Object> seen = new IdentityHashMap<>();

    private ClaimComparison() {}

    /** The names of the offered claims and terminations that are not among the stated ones. */
    static Stream<String> missing(Spec<?> offered, Spec<?> stated) {
        return Stream.concat(
                offered.claims().stream()
                        .filter(claim -> stated.claims().stream().noneMatch(it -> covers(it, claim)))
                        .map(Claim::name),
                offered.terminations().stream()
                        .filter(phases -> stated.terminations().stream()
                                .noneMatch(it -> it.where().equals(phases.where())))
                        .map(GoodPhases::name));
    }

    private static boolean covers(Claim<?> stated, Claim<?> offered) {
        return (stated.kind() == offered.kind()
                        || (stated.kind() == Claim.Kind.INVARIANT && offered.kind() == Claim.Kind.PROPERTY))
                && (stated.after().isEmpty()
                        || (!offered.after().isEmpty() && stated.after().containsAll(offered.after())))
                && !new ClaimComparison().differ(codeOf(stated), codeOf(offered));
    }

    private static Object codeOf(Claim<?> claim) {
        return claim instanceof Claim.OfPair<?> pair ? pair.claim() : ((Claim.OfState<?>) claim).claim();
    }

    /** Whether they differ for certain. The fields of the JDK's objects cannot be read, and are taken to be equal. */
    private boolean differ(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) {
            return one != null || other != null;
        }
        if (isValue(one) && isValue(other)) {
            return !one.equals(other);
        }
        if (one.getClass() != other.getClass()) {
            return true;
        }
        if (one instanceof Spec<?> || seen.put(one, other) != null) {
            return false;
        }
        return Stream.<Class<?>>iterate(
                        one.getClass(), type -> type != null && type.getClassLoader() != null, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .anyMatch(field -> differIn(field, one, other));
    }

    private boolean differIn(Field field, Object one, Object other) {
        try {
            return !Modifier.isStatic(field.getModifiers())
                    && (!(one instanceof Specification<?>) || isReadByClaims(field))
                    && field.trySetAccessible()
                    && differ(field.get(one), field.get(other));
        } catch (IllegalAccessException | IOException e) {
            return false;
        }
    }

    /**
     * A claim captures its whole specification, also the fields that only name or select claims. The code of claims is
     * taken to be the methods that the class itself calls, and that neither take a {@code Spec} nor return a name.
     */
    private static boolean isReadByClaims(Field field) throws IOException {
        Class<?> type = field.getDeclaringClass();
        ConstantPool pool = UnusedSpecifications.poolOf(type).orElse(null);
        return pool != null
                && pool.mayRead(
                        field.getName(),
                        (name, descriptor) -> pool.refersTo(type, name)
                                && !name.equals("<init>")
                                && !descriptor.contains(UnusedSpecifications.SPEC)
                                && !descriptor.endsWith(")Ljava/lang/String;"));
    }

    /** Whether {@code equals} compares it by its content. */
    private static boolean isValue(@Nullable Object value) {
        if (value instanceof List<?> || value instanceof Set<?>) {
            return ((Collection<?>) value).stream().allMatch(ClaimComparison::isValue);
        }
        return value instanceof Constable;
    }
}
