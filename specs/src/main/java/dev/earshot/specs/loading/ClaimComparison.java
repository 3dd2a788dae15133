package dev.earshot.specs.loading;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.lang.constant.Constable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Compares the claims of two runs of {@code specify}. Two claims are the same if they have the same code and captured values,
 * and differ if the same code reads other values. In any other case their names decide, since two lambdas may be copies.
 */
@NullMarked
final class ClaimComparison {
    /** The pairs that are being compared, since captured objects may form a cycle. */
    private final IdentityHashMap<Object, Object> seen = new IdentityHashMap<>();

    private final boolean namesDiffer;

    private ClaimComparison(String name, String otherName) {
        this.namesDiffer = !name.equals(otherName);
    }

    /** The names of the offered claims and terminations that are not among the stated ones. */
    static Stream<String> missing(Spec<?> offered, Spec<?> stated) {
        return Stream.concat(
                offered.claims().stream()
                        .filter(claim -> stated.claims().stream().noneMatch(it -> covers(it, claim)))
                        .map(Claim::name),
                offered.terminations().stream()
                        .filter(phases -> stated.terminations().stream().noneMatch(it -> covers(it, phases)))
                        .map(GoodPhases::name));
    }

    /** As {@link #missing}, by names alone. That is all that copies of classes have in common with the originals. */
    static Stream<String> missingNames(Spec<?> offered, Spec<?> stated) {
        return names(offered).filter(name -> names(stated).noneMatch(name::equals));
    }

    private static Stream<String> names(Spec<?> spec) {
        return Stream.concat(
                spec.claims().stream().map(Claim::name),
                spec.terminations().stream().map(GoodPhases::name));
    }

    private static boolean covers(Claim<?> stated, Claim<?> offered) {
        return (stated.kind() == offered.kind()
                        || (stated.kind() == Claim.Kind.INVARIANT && offered.kind() == Claim.Kind.PROPERTY))
                && (stated.after().isEmpty()
                        || (!offered.after().isEmpty() && stated.after().containsAll(offered.after())))
                && !new ClaimComparison(stated.name(), offered.name()).differ(codeOf(stated), codeOf(offered));
    }

    private static boolean covers(GoodPhases<?> stated, GoodPhases<?> offered) {
        List<Object> one = codeOf(stated);
        List<Object> other;
        try {
            other = codeOf(offered);
        } catch (ProtocolException e) {
            // it has no goal
            return stated.name().equals(offered.name());
        }
        return one.size() == other.size()
                && IntStream.range(0, one.size())
                        .noneMatch(i ->
                                new ClaimComparison(stated.name(), offered.name()).differ(one.get(i), other.get(i)));
    }

    /** The start, the conditions of each round, and the goal. The caller may add claims on the way, so those do not count. */
    private static List<Object> codeOf(GoodPhases<?> phases) {
        List<Object> code = new ArrayList<>();
        phases.start().ifPresent(start -> code.add(start.claim()));
        List<? extends GoodPhases.Link<?>> rounds = phases.links();
        for (GoodPhases.Link<?> round : rounds) {
            code.add(round.conditions().size());
            round.conditions().forEach(condition -> code.add(condition.claim()));
        }
        code.add(rounds.get(rounds.size() - 1).claim());
        return code;
    }

    private static Object codeOf(Claim<?> claim) {
        return claim instanceof Claim.OfPair<?> pair ? pair.claim() : ((Claim.OfState<?>) claim).claim();
    }

    /** The fields of the JDK's objects cannot be read, and are taken to be equal. */
    private boolean differ(@Nullable Object one, @Nullable Object other) {
        if (one == null || other == null) {
            return one != null || other != null;
        }
        if (isValue(one) && isValue(other)) {
            return !one.equals(other);
        }
        if (one.getClass() != other.getClass()) {
            return namesDiffer;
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
                    && (!(one instanceof Specification<?>) || counts(field))
                    && field.trySetAccessible()
                    && differ(field.get(one), field.get(other));
        } catch (IllegalAccessException | IOException e) {
            return false;
        }
    }

    /**
     * A claim captures its whole specification, also the fields that only name or select claims. A field that a lambda reads
     * always counts. Of any other the names decide, unless it is a string, which may be the name itself.
     */
    private boolean counts(Field field) throws IOException {
        if (namesDiffer && field.getType() != String.class) {
            return true;
        }
        ConstantPool pool =
                UnusedSpecifications.poolOf(field.getDeclaringClass()).orElse(null);
        return pool != null && pool.mayRead(field.getName(), method -> method.startsWith("lambda$"));
    }

    /** Whether {@code equals} compares it by its content. */
    private static boolean isValue(@Nullable Object value) {
        if (value instanceof List<?> || value instanceof Set<?>) {
            return ((Collection<?>) value).stream().allMatch(ClaimComparison::isValue);
        }
        return value instanceof Constable;
    }
}
