package dev.earshot.specs.lockstep;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.plumbing.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A hash of the class files of an algorithm: those of its class and of all classes that it refers to, transitively,
 * except the JDK's and Earshot's own. A class file refers to classes directly, in the types of fields and methods, in
 * annotations, and wherever else a descriptor or a generic signature occurs. An enclosing class counts only if one of
 * its fields, methods or types is referred to. The same classes compiled by another compiler have another hash.
 *
 * @hidden
 */
@Internal
public final class CodeIdentity {
    /** What was read of a class: the hash, and the classes whose files went into it. */
    private record Read(String hash, List<Class<?>> classes) {}

    /** Read once: what has been loaded stays as it is. */
    private static final ClassValue<Read> KNOWN = new ClassValue<>() {
        @Override
        protected Read computeValue(Class<?> type) {
            return computed(type, CodeIdentity::isAuthors);
        }
    };

    /** Where classes were loaded from; an empty text if that is not known. */
    private static final ClassValue<String> PLACES = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            CodeSource source = type.getProtectionDomain().getCodeSource();
            return source == null || source.getLocation() == null
                    ? ""
                    : source.getLocation().toString();
        }
    };

    private CodeIdentity() {}

    /** SHA-256, as 64 hexadecimal digits; always the same for a given class. */
    public static String of(Class<?> type) {
        return KNOWN.get(type).hash();
    }

    /** Where the class and the classes that it uses were loaded from. */
    static String origin(Class<?> type) {
        return ClassOrigin.of(type, KNOWN.get(type).classes());
    }

    /** The folders and jars of the class and of the classes that it uses: the class path that it needs beside Earshot. */
    public static List<Path> places(Class<?> type) {
        return KNOWN.get(type).classes().stream()
                .flatMap(each -> ClassOrigin.location(each).stream())
                .distinct()
                .toList();
    }

    /**
     * The hash of one of Earshot's own classes and the Earshot classes that it uses, without other libraries. It only reads
     * their files, since a command runs few of those classes, and loading the others would delay it.
     */
    public static String ofEarshot(Class<?> type) {
        String earshot =
                RoundProcess.class.getPackageName().replaceFirst("[^.]+$", "").replace('.', '/');
        SortedMap<String, byte[]> files = new TreeMap<>();
        Deque<String> open = new ArrayDeque<>(List.of(type.getName().replace('.', '/')));
        Set<String> seen = new HashSet<>(open);
        while (!open.isEmpty()) {
            String name = open.remove();
            LoadedClassFile file = LoadedClassFile.beside(type, name);
            if (file.bytes.length > 0) {
                files.put(name.replace('/', '.'), file.bytes);
            }
            for (String used : file.used) {
                if (used.startsWith(earshot) && seen.add(used)) {
                    open.add(used);
                }
            }
        }
        return hash(files);
    }

    /**
     * Like {@link #of}, without any class of Earshot's runtime or of this module, so that an upgrade leaves it as it is.
     *
     * @hidden
     */
    @Internal
    public static String withoutRuntime(Class<?> type) {
        return of(type, other -> !isOfJdk(other) && !isOfRuntime(other));
    }

    private static boolean isOfRuntime(Class<?> type) {
        return type.getClassLoader() == RoundProcess.class.getClassLoader()
                && type.getName().matches("dev\\.earshot\\.(runtime|specs)\\..*");
    }

    /**
     * The class and the author's classes that it uses: those of its jar, its superclasses, and those of folders, as the
     * modules of a build are.
     *
     * @hidden
     */
    @Internal
    public static List<Class<?>> classes(Class<?> type) {
        return KNOWN.get(type).classes().stream()
                .filter(each -> isBeside(type, each))
                .toList();
    }

    /**
     * The author's classes, for Earshot's other modules.
     *
     * @hidden
     */
    @Internal
    public static final class Used {
        private Used() {}

        /** The class and the author's classes that it uses. */
        public static List<Class<?>> by(Class<?> type) {
            return classes(type);
        }
    }

    /** Whether a class belongs to the same author as this one, and not to the JDK or another library. */
    static boolean isBeside(Class<?> type, Class<?> other) {
        String place = PLACES.get(other);
        return place.endsWith("/")
                || !isOfJdk(other) && (place.equals(PLACES.get(type)) || other.isAssignableFrom(type));
    }

    /** Those of {@link #classes} that the class reaches without going through a library. It reads no library. */
    static List<Class<?>> classesBeforeLibraries(Class<?> type) {
        return reachable(type, other -> isAuthors(other) && isBeside(type, other));
    }

    private static List<Class<?>> reachable(Class<?> type, Predicate<Class<?>> belongs) {
        List<Class<?>> classes = new ArrayList<>(List.of(type));
        Deque<Class<?>> open = new ArrayDeque<>(Set.of(type));
        Set<String> seen = new HashSet<>();
        while (!open.isEmpty()) {
            for (String name : LoadedClassFile.of(open.remove()).used) {
                Class<?> other = seen.add(name) ? loaded(name, type.getClassLoader()) : null;
                if (other != null && belongs.test(other)) {
                    open.add(other);
                    classes.add(other);
                }
            }
        }
        return classes;
    }

    /** The hash of the class and of those that it reaches through classes that belong. It loads them. */
    static String of(Class<?> type, Predicate<Class<?>> belongs) {
        return computed(type, belongs).hash();
    }

    private static Read computed(Class<?> type, Predicate<Class<?>> belongs) {
        List<Class<?>> classes = reachable(type, belongs);
        return new Read(hash(classes, Map.of()), List.copyOf(classes));
    }

    /** The hash that {@link #of} would give if the catalogue's classes with these binary names had these files. */
    static String with(Class<?> type, Map<String, byte[]> ofCatalogue) {
        List<Class<?>> classes = KNOWN.get(type).classes();
        Map<String, byte[]> others = new TreeMap<>(ofCatalogue);
        // the user's own version of such a class counts as it is
        classes.stream().filter(it -> !ClassOrigin.isOfCatalogue(it)).forEach(it -> others.remove(it.getName()));
        return hash(classes, others);
    }

    private static String hash(List<Class<?>> classes, Map<String, byte[]> others) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        classes.forEach(
                each -> files.put(each.getName(), others.getOrDefault(each.getName(), LoadedClassFile.of(each).bytes)));
        return hash(files);
    }

    private static String hash(SortedMap<String, byte[]> files) {
        MessageDigest digest = Sha256.digest();
        files.forEach((name, bytes) -> {
            digest.update((name + " " + bytes.length + "\n").getBytes(StandardCharsets.UTF_8));
            digest.update(bytes);
        });
        return HexFormat.of().formatHex(digest.digest());
    }

    private static boolean isAuthors(Class<?> type) {
        String own = RoundProcess.class.getPackageName();
        Set<String> library =
                Set.of(own, own + ".heardof", own + ".lockstep", own + ".sampling", own + ".itf", own + ".sequence");
        return !isOfJdk(type) && !(library.contains(type.getPackageName()) && isBesideLibrary(type));
    }

    static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    /** Whether the class was loaded from the same place as Earshot; anybody can use Earshot's package names. */
    private static boolean isBesideLibrary(Class<?> type) {
        return Objects.equals(
                type.getProtectionDomain().getCodeSource(),
                RoundProcess.class.getProtectionDomain().getCodeSource());
    }

    /**
     * Null if there is no such class: what cannot be loaded cannot run. The name may be a piece of a string, which the
     * launcher of source files refuses as a path.
     */
    private static Class<?> loaded(String name, ClassLoader loader) {
        try {
            return name.isEmpty() || name.startsWith("[") ? null : Class.forName(name.replace('/', '.'), false, loader);
        } catch (ClassNotFoundException | InvalidPathException | LinkageError e) {
            return null;
        }
    }
}
