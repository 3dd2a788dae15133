package dev.earshot.verifier.bytecode.library;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/**
 * Finds the row of a method of the JDK or of Earshot's own types. The reader and the checks of purity admit such a call
 * only through its row.
 */
public final class LibraryMethodLookup {
    public static final List<LibraryMethodRow> ROWS =
            LibraryMethodTable.ROWS.lines().map(LibraryMethodRow::parse).toList();

    private static final Set<String> OWNERS =
            ROWS.stream().flatMap(row -> row.owners().stream()).collect(Collectors.toSet());
    private static final Set<String> PACKAGES = Set.of("java.lang", "java.math", "java.util", "java.util.stream");

    /** Final classes whose objects never change, and run no code of an author. */
    private static final Set<String> VALUES = Set.of(
            "java.lang.Integer java.lang.Long java.lang.Short java.lang.Byte java.lang.Character java.lang.Boolean java.lang.String java.util.OptionalInt java.util.OptionalLong"
                    .split(" ", -1));

    private static final Map<Method, Optional<LibraryMethodRow>> FOUND = new ConcurrentHashMap<>();

    private LibraryMethodLookup() {}

    /** The row of a method that is called on this class, or of a constructor if the name is {@code <init>}. */
    public static Optional<LibraryMethodRow> row(Class<?> owner, String name, String descriptor, boolean isStatic) {
        String method = name.equals("<init>") ? "new" : name;
        List<Type> parameters = List.of(Type.getArgumentTypes(descriptor));
        String overload =
                parameters.stream().map(ClassFiles::simpleName).collect(Collectors.joining(",", method + "(", ")"));
        Class<?> made = Throwable.class.isAssignableFrom(owner) ? Throwable.class : owner;
        List<String> owners = (isStatic || name.equals("<init>") ? Set.<Class<?>>of(made) : ClassFiles.above(owner))
                .stream().map(LibraryMethodLookup::name).toList();
        boolean takesValues =
                overload.equals("equals(Object)") || parameters.stream().allMatch(LibraryMethodLookup::isValue);
        return ROWS.stream()
                .filter(row -> row.methods().contains(method) || row.methods().contains(overload))
                .filter(row -> !Collections.disjoint(row.owners(), owners)
                        && (takesValues || !row.is(LibraryMethodTrait.VALUES)))
                .findFirst();
    }

    public static Optional<LibraryMethodRow> row(Method method) {
        return FOUND.computeIfAbsent(
                method,
                it -> row(
                        it.getDeclaringClass(),
                        it.getName(),
                        Type.getMethodDescriptor(it),
                        Modifier.isStatic(it.getModifiers())));
    }

    /** What the table calls the class; empty if it cannot be there. */
    private static String name(Class<?> type) {
        if (type.getPackageName().equals("java.util.function")) {
            return "function";
        }
        // the class behind Arrays.asList is called ArrayList too
        boolean isListed = PACKAGES.contains(type.getPackageName()) && Modifier.isPublic(type.getModifiers());
        return isListed || ClassFiles.isOfModel(type) ? type.getSimpleName() : "";
    }

    /** Whether the methods of the class are admitted by the table alone. Earshot's other classes are read as code. */
    public static boolean covers(Class<?> type) {
        return ClassFiles.isOfJdk(type) || (OWNERS.contains(type.getSimpleName()) && ClassFiles.isOfModel(type));
    }

    /** Whether it is one of the JDK's types of collections, maps and their entries. */
    public static boolean isContainer(Class<?> type) {
        return ClassFiles.isOfJdk(type)
                && Stream.of(Collection.class, Map.class, Map.Entry.class).anyMatch(it -> it.isAssignableFrom(type));
    }

    /** Whether it is one of the mutable collections that code may make. */
    public static boolean isCollection(Class<?> type) {
        return isContainer(type)
                && row(type, "<init>", type == EnumMap.class ? "(Ljava/lang/Class;)V" : "()V", false)
                        .isPresent();
    }

    /** Whether it is the class of one of the JDK's immutable collections, whose elements may still change. */
    public static boolean isImmutable(Class<?> type) {
        return isContainer(type)
                && type.getName()
                        .matches("java[.]util[.](ImmutableCollections[$]|Collections[$](Empty|Singleton|Copies)).*");
    }

    /** Whether it is the type of a number, a truth value, a string or an optional number. */
    public static boolean isValue(Type type) {
        return type.getSort() < Type.ARRAY || VALUES.contains(type.getClassName());
    }
}
