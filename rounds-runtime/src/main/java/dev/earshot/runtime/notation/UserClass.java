package dev.earshot.runtime.notation;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A user's class with the arguments of its constructor, written as {@code class:Name(5ms, 3)}. Objects of different runs share nothing, not even static fields.
 *
 * @param <T> what it implements
 * @hidden
 */
@Internal
@NullMarked
public final class UserClass<T> {
    private static final Pattern FORM = Pattern.compile("class:\\s*([^\\s(]+)\\s*(?:\\((.*)\\))?");

    private final String text;
    private final Class<T> wanted;
    /** Without labels, in the order of the parameters. */
    private final List<String> arguments;

    private final Constructor<?> constructor;
    private final List<Object> values;
    private final Optional<PerRunClassLoader.Source> reloaded;

    private UserClass(String text, Class<T> wanted, Class<?> type, List<String> arguments) {
        this.text = text;
        this.wanted = wanted;
        this.constructor = constructor(type, arguments);
        this.arguments = ConstructorArguments.bound(constructor, arguments);
        this.values = ConstructorArguments.values(constructor, this.arguments);
        this.reloaded = PerRunClassLoader.neededBy(type);
    }

    /** Whether the text names a class. */
    public static boolean isNamedBy(String text) {
        return text.startsWith("class:");
    }

    /**
     * The class that the text names. A constructor that needs no context is tried at once.
     *
     * @throws IllegalArgumentException if there is no such class, or the arguments do not fit
     */
    public static <T> UserClass<T> of(String text, Class<T> wanted, ClassLoader classes) {
        Matcher form = FORM.matcher(text.strip());
        if (!form.matches()) {
            throw new IllegalArgumentException("a class is named as class:Name or class:Name(5ms, 3)");
        }
        String name = form.group(1);
        List<String> arguments = form.group(2) == null || form.group(2).isBlank()
                ? List.of()
                : Stream.of(form.group(2).split(",", -1)).map(String::strip).toList();
        try {
            Class<?> type = Class.forName(name, true, classes);
            if (!wanted.isAssignableFrom(type)) {
                throw new IllegalArgumentException(name + " does not implement " + wanted.getName());
            }
            UserClass<T> found = new UserClass<>(text, wanted, type, arguments);
            if (found.constructor.getParameterCount() == arguments.size()) {
                found.constructor.newInstance(found.values.toArray());
            }
            return found;
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("there is no class " + name + " on the class path", e);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalArgumentException(
                    LinkageErrorAdvice.explain("class " + name, e)
                            .orElse(name + " cannot be made: it " + threw(cause(e))),
                    e);
        }
    }

    /** Of two constructors that differ in a context, the one with it. */
    private static Constructor<?> constructor(Class<?> type, List<String> arguments) {
        List<Constructor<?>> all = Stream.of(type.getConstructors())
                .sorted(Comparator.<Constructor<?>>comparingInt(each -> -each.getParameterCount())
                        .thenComparing(ConstructorArguments::signature))
                .toList();
        if (all.isEmpty() || !Modifier.isPublic(type.getModifiers()) || Modifier.isAbstract(type.getModifiers())) {
            throw new IllegalArgumentException(
                    type.getName() + " cannot be made; it must be public and not abstract, with a public constructor");
        }
        List<Constructor<?>> counted = all.stream()
                .filter(each -> ConstructorArguments.written(each).size() == arguments.size())
                .toList();
        List<Constructor<?>> fitting = counted.stream()
                .filter(each -> counted.size() == 1 || fits(each, arguments))
                .toList();
        if (fitting.isEmpty() && !counted.isEmpty()) {
            // a wrong label says more than that nothing fits
            ConstructorArguments.bound(counted.get(0), arguments);
        }
        if (fitting.stream().map(ConstructorArguments::signature).distinct().count() != 1) {
            throw new IllegalArgumentException(
                    "the arguments fit " + (fitting.isEmpty() ? "no constructor" : "several constructors") + " of "
                            + type.getName() + ", which takes "
                            + all.stream()
                                    .map(ConstructorArguments::signature)
                                    .distinct()
                                    .collect(Collectors.joining(" or ")));
        }
        return fitting.get(0);
    }

    private static boolean fits(Constructor<?> constructor, List<String> arguments) {
        try {
            ConstructorArguments.values(constructor, ConstructorArguments.bound(constructor, arguments));
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** The class. */
    public Class<?> type() {
        return constructor.getDeclaringClass();
    }

    /**
     * A new object for a process or a link.
     *
     * @throws RefusedException if the constructor throws
     */
    public T make(Context context) {
        try {
            if (reloaded.isPresent() && context instanceof ModelContext site) {
                PerRunClassLoader.Source source = reloaded.get();
                PerRunClassLoader loader =
                        site.ofRun(source, PerRunClassLoader.class, () -> new PerRunClassLoader(source));
                Constructor<?> own = Stream.of(
                                Class.forName(type().getName(), true, loader).getConstructors())
                        .filter(each -> each.toString().equals(constructor.toString()))
                        .findFirst()
                        .orElseThrow();
                return construct(own, ConstructorArguments.values(own, arguments), context);
            }
            return construct(constructor, values, context);
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new RefusedException("the constructor of " + text + " " + threw(cause(e)));
        }
    }

    private T construct(Constructor<?> chosen, List<Object> written, Context context)
            throws ReflectiveOperationException {
        var next = written.iterator();
        return wanted.cast(chosen.newInstance(Stream.of(chosen.getParameterTypes())
                .map(type -> type == Context.class ? context : next.next())
                .toArray()));
    }

    /** An error that blames this class, and neither the algorithm nor Earshot. */
    public RefusedException blame(Throwable thrown) {
        return new RefusedException(text + " " + threw(thrown));
    }

    /** As in {@code threw IllegalStateException: empty}. */
    public static String threw(Throwable thrown) {
        return "threw " + thrown.getClass().getSimpleName() + ": " + ProtocolException.message(thrown)
                + LinkageErrorAdvice.advice(thrown);
    }

    private static Throwable cause(Throwable wrapper) {
        return Objects.requireNonNullElse(wrapper.getCause(), wrapper);
    }

    @Override
    public String toString() {
        return text;
    }
}
