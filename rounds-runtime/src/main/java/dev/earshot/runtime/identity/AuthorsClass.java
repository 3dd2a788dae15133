package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.loading.ClassBody;
import dev.earshot.specs.engine.loading.MethodBody;
import java.io.IOException;
import java.security.CodeSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A class whose instructions count: any but those of the JDK, of Earshot and of logging libraries. Its file is read once,
 * since a loaded class stays as it is.
 *
 * @param trouble why its file cannot be read; the body is then empty
 */
record AuthorsClass(Class<?> type, ClassBody body, Optional<StaticInitialiser> initialiser, Optional<String> trouble) {
    static final String INITIALISER = "<clinit>()V";

    /** A class of each of Earshot's jars, by the jar's packages. Anybody can use those names, so the place decides. */
    private static final Map<String, String> EARSHOT = Map.of(
            "dev.earshot.specs.", "RoundProcess",
            "dev.earshot.runtime.", "identity.Identity",
            "dev.earshot.protocols.", "Catalog",
            "dev.earshot.log.", "protocol.SlotPaxos");

    private static final List<String> LOGGING = List.of(
            "org.slf4j.", "ch.qos.logback.", "org.apache.logging.", "org.apache.log4j.", "org.apache.commons.logging.");

    private static final ClassValue<Optional<AuthorsClass>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<AuthorsClass> computeValue(Class<?> type) {
            boolean isLogging = LOGGING.stream().anyMatch(type.getName()::startsWith);
            return isOfJdk(type) || isLogging || isOfEarshot(type) ? Optional.empty() : Optional.of(read(type));
        }
    };

    private static final ClassValue<Optional<AuthorsClass>> NORMALISED = new ClassValue<>() {
        @Override
        protected Optional<AuthorsClass> computeValue(Class<?> type) {
            return of(type).map(it -> it.trouble.isPresent() ? it : withBody(type, ObjectMethodCalls.normalised(it)));
        }
    };

    /** Empty if the instructions of the class do not count. */
    static Optional<AuthorsClass> of(Class<?> type) {
        return type.isArray() ? Optional.empty() : KNOWN.get(type);
    }

    /** The same with the {@link ObjectMethodCalls} of all compilers in one form. */
    static Optional<AuthorsClass> normalised(Class<?> type) {
        return NORMALISED.get(type);
    }

    private static AuthorsClass withBody(Class<?> type, ClassBody body) {
        Optional<StaticInitialiser> initialiser = Optional.ofNullable(
                        body.methods().get(INITIALISER))
                .map(whole -> StaticInitialiser.of(type.getName().replace('.', '/'), whole));
        return new AuthorsClass(type, body, initialiser, Optional.empty());
    }

    private static AuthorsClass read(Class<?> type) {
        try {
            return withBody(type, ClassBody.of(type));
        } catch (IOException e) {
            ClassBody none = new ClassBody(List.of(), Map.of(), Collections.emptySortedMap());
            return new AuthorsClass(type, none, Optional.empty(), Optional.of(String.valueOf(e.getMessage())));
        }
    }

    /** Some of the JDK's modules belong to the application's class loader. */
    static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null
                || loader.equals(ClassLoader.getPlatformClassLoader())
                || placeOf(type).startsWith("jrt:/jdk.");
    }

    static boolean isOfEarshot(Class<?> type) {
        String place = placeOf(type);
        // a copy in memory has no place, and may have been edited
        boolean isCopy = place.isEmpty() && !Objects.equals(type.getClassLoader(), Identity.class.getClassLoader());
        return !isCopy
                && EARSHOT.entrySet().stream()
                        .filter(jar -> type.getName().startsWith(jar.getKey()))
                        .flatMap(jar -> load(jar.getKey() + jar.getValue(), type.getClassLoader()).stream())
                        .anyMatch(beside -> placeOf(beside).equals(place));
    }

    private static String placeOf(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? "" : Objects.toString(source.getLocation(), "");
    }

    /** The class with this binary or internal name, not initialised; empty if it cannot be loaded, and so cannot run. */
    static Optional<Class<?>> load(String name, @Nullable ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name.replace('/', '.'), false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    /** The class that this one means by the name. */
    Optional<Class<?>> resolve(String name) {
        return load(name, type.getClassLoader());
    }

    /** The class, and then all its supertypes as far as the author's files name them, superclasses first. */
    static List<Class<?>> lineage(Class<?> type) {
        Stream<Class<?>> above = of(type).stream()
                .flatMap(own -> own.body.supertypes().stream().flatMap(name -> own.resolve(name).stream()))
                .flatMap(each -> lineage(each).stream());
        return Stream.concat(Stream.of(type), above).distinct().toList();
    }

    /** The method with this name and descriptor, if the class declares it. */
    Optional<MethodBody> method(String signature) {
        return Optional.ofNullable(body.methods().get(signature));
    }

    /** The name without the package, and without the classes around a class that has a name of its own. */
    String shortName() {
        String name = type.getName().substring(type.getName().lastIndexOf('.') + 1);
        return lastingName().isEmpty() ? name : lastingName();
    }

    /** The simple name. It is empty for a class that the compiler has numbered, or that has no file. */
    String lastingName() {
        return trouble.isPresent() ? "" : type.getName().replaceFirst(".*[.$]\\d*", "");
    }
}
