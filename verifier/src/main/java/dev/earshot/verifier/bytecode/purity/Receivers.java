package dev.earshot.verifier.bytecode.purity;

import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** The possible classes of an object, as far as its type tells, and the methods that other code may call on it. */
final class Receivers {
    /** What objects are asked for only by calls that are not allowed. */
    private static final Set<String> TELLING = Set.of("toString", "hashCode", "finalize", "clone");

    private final Class<?> process;
    private final Class<?> root;

    /**
     * Of code that is run by a process.
     *
     * @param root the class of the object whose method is run: the process, or one of its rounds
     */
    Receivers(Class<?> process, Class<?> root) {
        this.process = process;
        this.root = root;
    }

    /**
     * Whether objects of the type run no code but that of {@link #classes}, wherever they come from: they are data.
     * Nothing that runs code can be called of an object that is known by a class of the JDK only, or as something
     * comparable.
     */
    boolean isData(Class<?> type) {
        return type == Comparable.class
                || ClassFiles.isOfJdk(type) && !type.isInterface()
                || !isProcessOrRound(type) && !classes(type).isEmpty();
    }

    /** The classes of which an object of the type can be; none if they are not known. */
    List<Class<?>> classes(Class<?> type) {
        Set<Class<?>> classes = new LinkedHashSet<>();
        return collect(type, classes) ? List.copyOf(classes) : List.of();
    }

    private boolean collect(Class<?> type, Set<Class<?>> classes) {
        if (ClassFiles.isOfLibrary(type)) {
            return false;
        }
        Class<?> running = RoundProcess.class.isAssignableFrom(type) ? process : root;
        if (isProcessOrRound(type) && type.isAssignableFrom(running)) {
            return classes.add(running);
        }
        if (type.isEnum()) {
            for (Object constant : type.getEnumConstants()) {
                classes.add(constant.getClass());
            }
            return true;
        }
        if (type.isSealed()) {
            return Stream.of(type.getPermittedSubclasses()).allMatch(each -> collect(each, classes))
                    && (Modifier.isAbstract(type.getModifiers()) || classes.add(type));
        }
        classes.add(type);
        return Modifier.isFinal(type.getModifiers());
    }

    /** Whether objects of the type change when they are used, so that one that was made elsewhere must not be. */
    static boolean isChanging(Type type) {
        return type.getClassName().matches("java.lang.StringBuilder|java.util.(Iterator|Spliterator|stream.*Stream)");
    }

    static boolean isProcessOrRound(Class<?> type) {
        return RoundProcess.class.isAssignableFrom(type) || Round.class.isAssignableFrom(type);
    }

    /**
     * The methods of authors that the JDK and the model may call on an object of the class, knowing it by one of their
     * own types; not those of processes and rounds that engines call.
     *
     * @param compared whether objects may be asked whether they equal others, too, and which is less
     */
    static List<Method> calledBack(ClassFiles files, Class<?> type, boolean compared) {
        return ClassFiles.above(type).stream()
                .filter(above -> ClassFiles.isOfLibrary(above) && !isProcessOrRound(above))
                .flatMap(above -> Stream.of(above.getDeclaredMethods()))
                .filter(named -> isInherited(named) && !Modifier.isAbstract(type.getModifiers()))
                .filter(named -> !TELLING.contains(named.getName()) && (compared || !isOfEveryObject(named)))
                .map(named -> files.selected(type, named))
                .filter(selected -> !ClassFiles.isOfLibrary(selected.getDeclaringClass()))
                .toList();
    }

    /** The {@code equals} and {@code hashCode} that objects of the class have in the code of an author. */
    static List<ClassFiles.Code> keyMethods(ClassFiles files, Class<?> type) {
        return Stream.of(
                        files.selected(type, "equals", "(Ljava/lang/Object;)Z"),
                        files.selected(type, "hashCode", "()I"))
                .filter(method -> !LibraryMethodLookup.covers(method.getDeclaringClass()))
                .map(files::code)
                .toList();
    }

    private static boolean isInherited(Method method) {
        int modifiers = method.getModifiers();
        return !Modifier.isStatic(modifiers) && !Modifier.isPrivate(modifiers) && !Modifier.isFinal(modifiers);
    }

    private static boolean isOfEveryObject(Method named) {
        return List.of(Object.class, Comparable.class).contains(named.getDeclaringClass())
                || named.getName().equals("equals");
    }
}
