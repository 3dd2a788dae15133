package dev.earshot.verifier.bytecode.resolution;

import dev.earshot.verifier.bytecode.resolution.Members.Key;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Which field or method an instruction means, on classes that are loaded.
 *
 * <p>Source: T. Lindholm et al., "The Java Virtual Machine Specification, Java SE 17 Edition", 2021; the sections are
 * named at the methods.
 */
public final class Resolution {
    private final Members members = new Members();
    private final Agreement agreement = new Agreement();

    /**
     * The field that an instruction names (5.4.3.2): of the class, of its superinterfaces, then of its superclass.
     *
     * @throws Unresolved if there is none
     */
    public Field field(Class<?> owner, String name, String descriptor) {
        return field(owner, new Key(name, descriptor))
                .orElseThrow(() -> new Unresolved(
                        "field " + name + " of " + owner.getName() + " is not found; recompile both classes"));
    }

    private Optional<Field> field(Class<?> type, Key key) {
        Optional<Field> found = members.field(type, key);
        for (Class<?> parent : type.getInterfaces()) {
            found = found.isPresent() ? found : field(parent, key);
        }
        return found.isPresent() || type.getSuperclass() == null ? found : field(type.getSuperclass(), key);
    }

    /**
     * The method that a call names: of a class (5.4.3.3) or an interface (5.4.3.4).
     *
     * @throws Unresolved if there is none
     */
    public Method method(Class<?> owner, String name, String descriptor) {
        Key key = new Key(name, descriptor);
        return resolved(owner, key)
                .orElseThrow(() -> new Unresolved("method " + name + descriptor + " of " + owner.getName()
                        + " is not found; recompile both classes"));
    }

    private Optional<Method> resolved(Class<?> owner, Key key) {
        Optional<Method> declared = owner.isInterface()
                ? members.method(owner, key).or(() -> ofEveryObject(key))
                : inSuperclasses(owner, key);
        if (declared.isPresent()) {
            return declared;
        }
        Set<Class<?>> above = superinterfaces(owner);
        return single(above, key)
                .or(() -> above.stream()
                        .flatMap(type -> members.inheritable(type, key).stream())
                        .findFirst());
    }

    private Optional<Method> inSuperclasses(Class<?> type, Key key) {
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            Optional<Method> declared = members.method(c, key);
            if (declared.isPresent()) {
                return declared;
            }
        }
        return Optional.empty();
    }

    private Optional<Method> ofEveryObject(Key key) {
        return members.method(Object.class, key)
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !Members.isStatic(method));
    }

    /**
     * The method that a call of the resolved method runs on an object of exactly this class (5.4.6), be it the call of
     * a class's method or an interface's.
     *
     * <p>Where a class hides a method of its interfaces by one that others must not call, virtual machines differ; no
     * compiler makes such classes in a single compilation.
     *
     * @throws Unresolved if there is none, or several defaults of which none is more specific than the others
     */
    public Method selected(Class<?> receiver, Method resolved) {
        if (Members.isPrivate(resolved)) {
            return resolved;
        }
        Key key = Members.key(resolved);
        for (Class<?> c = receiver; c != null; c = c.getSuperclass()) {
            Optional<Method> own = members.method(c, key).filter(method -> !Members.isStatic(method));
            if (own.isPresent() && overrides(own.get(), resolved)) {
                return checked(receiver, own.get(), resolved);
            }
            if (own.isPresent() && isInherited(receiver, key)) {
                throw none(receiver, resolved);
            }
        }
        return agreement.confirmed(
                receiver, resolved, defaulted(List.of(receiver), resolved).orElseThrow(() -> none(receiver, resolved)));
    }

    /** Whether an interface of the class has such a method. */
    private boolean isInherited(Class<?> type, Key key) {
        return superinterfaces(type).stream()
                .anyMatch(each -> members.inheritable(each, key).isPresent());
    }

    private Method checked(Class<?> receiver, Method own, Method resolved) {
        if (Members.isAbstract(own)
                || resolved.getDeclaringClass().isInterface() && !Modifier.isPublic(own.getModifiers())) {
            throw none(receiver, resolved);
        }
        return agreement.confirmed(receiver, resolved, own);
    }

    private static Unresolved none(Class<?> receiver, Method resolved) {
        return new Unresolved("a call of " + resolved.getDeclaringClass().getSimpleName() + "." + resolved.getName()
                + " on an object of " + receiver.getName() + ", which has no such method to run");
    }

    /**
     * The body that these types inherit for the resolved method from interfaces: the one that is more specific than
     * all others.
     */
    public Optional<Method> defaulted(List<Class<?>> types, Method resolved) {
        Set<Class<?>> above = new LinkedHashSet<>();
        for (Class<?> type : types) {
            if (type.isInterface()) {
                above.add(type);
            }
            above.addAll(superinterfaces(type));
        }
        return single(above, Members.key(resolved));
    }

    /** Of the maximally-specific methods of the interfaces (5.4.3.3), the only one that has a body. */
    private Optional<Method> single(Set<Class<?>> interfaces, Key key) {
        List<Method> candidates = interfaces.stream()
                .flatMap(type -> members.inheritable(type, key).stream())
                .toList();
        List<Method> bodies = candidates.stream()
                .filter(method -> candidates.stream().noneMatch(other -> isBelow(other, method)))
                .filter(method -> !Members.isAbstract(method))
                .toList();
        return bodies.size() == 1 ? Optional.of(bodies.get(0)) : Optional.empty();
    }

    private static boolean isBelow(Method method, Method other) {
        return method != other && other.getDeclaringClass().isAssignableFrom(method.getDeclaringClass());
    }

    /**
     * The method that {@code invokespecial} in the class runs, other than a constructor (6.5).
     *
     * @throws Unresolved if there is none
     */
    public Method special(Class<?> caller, Class<?> owner, String name, String descriptor) {
        Key key = Members.key(method(owner, name, descriptor));
        boolean above = !owner.isInterface() && owner != caller && owner.isAssignableFrom(caller);
        Class<?> start = above ? caller.getSuperclass() : owner;
        Optional<Method> found = inSuperclasses(start, key).filter(method -> !Members.isStatic(method));
        if (found.isEmpty() && start.isInterface()) {
            found = ofEveryObject(key);
        }
        return found.or(() -> single(superinterfaces(start), key))
                .filter(method -> !Members.isAbstract(method))
                .orElseThrow(() -> new Unresolved(
                        "super." + name + " of " + caller.getName() + " has no method to run; recompile both classes"));
    }

    /** Whether the first, of a class, can override the second (5.4.5). */
    private boolean overrides(Method method, Method above) {
        if (method.equals(above)) {
            return true;
        }
        if (Members.isPrivate(method)) {
            return false;
        }
        if (!Members.isPackagePrivate(above)) {
            return true;
        }
        Class<?> lower = method.getDeclaringClass();
        Class<?> upper = above.getDeclaringClass();
        if (samePackage(lower, upper)) {
            return true;
        }
        Key key = Members.key(above);
        for (Class<?> between = lower.getSuperclass();
                between != null && between != upper;
                between = between.getSuperclass()) {
            Optional<Method> middle = members.method(between, key).filter(each -> !Members.isStatic(each));
            if (middle.isPresent() && overrides(method, middle.get()) && overrides(middle.get(), above)) {
                return true;
            }
        }
        return false;
    }

    private static boolean samePackage(Class<?> a, Class<?> b) {
        return Objects.equals(a.getClassLoader(), b.getClassLoader())
                && a.getPackageName().equals(b.getPackageName());
    }

    private static Set<Class<?>> superinterfaces(Class<?> type) {
        Set<Class<?>> found = new LinkedHashSet<>();
        for (Class<?> c = type; c != null; c = c.getSuperclass()) {
            for (Class<?> parent : c.getInterfaces()) {
                found.add(parent);
                found.addAll(superinterfaces(parent));
            }
        }
        return found;
    }
}
