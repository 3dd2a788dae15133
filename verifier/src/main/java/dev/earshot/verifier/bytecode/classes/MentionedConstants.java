package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.Specification;
import dev.earshot.specs.engine.loading.SpecificationLookup;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;

/**
 * The integer and string constants in the class files of an algorithm and of all classes that it refers to,
 * transitively, whether or not that code was read. The JDK and the authors' API are excluded.
 */
@NullMarked
public final class MentionedConstants {
    private static final int CLASSES = 400;
    private static final Pattern KNOWN =
            Pattern.compile("java/.*|dev/earshot/specs/(heardof/|lockstep/|sequence/)?[^/]*");

    private MentionedConstants() {}

    /** Integers as {@code Long}, texts as {@code String}. */
    public static Set<Object> of(Protocol<?> protocol) {
        return files(protocol).values().stream()
                .flatMap(MentionedConstants::pieces)
                .flatMap(piece -> piece.constants.stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The static fields, as names with descriptors, whose objects the initialisers of all other classes may change. */
    public static Set<String> ofInitialisers(Protocol<?> protocol, Class<?> except) {
        Map<Class<?>, ClassDigest> files = files(protocol);
        Set<String> made = new HashSet<>();
        // the others may meet the objects that the excepted initialiser makes
        taken(files, Object.class, made);
        return taken(files, except, made);
    }

    private static Set<String> taken(Map<Class<?>, ClassDigest> files, Class<?> except, Set<String> made) {
        Set<String> named = new HashSet<>();
        Set<String> taken = new HashSet<>();
        for (int known = -1; known < named.size() + made.size(); ) {
            known = named.size() + made.size();
            files.forEach((owner, file) -> {
                Set<String> callbacks = callbacks(files.keySet().stream()
                        .filter(it -> owner.isAssignableFrom(it) && made.contains(Type.getInternalName(it))));
                file.methods().forEach((method, piece) -> {
                    boolean isCalled = named.contains(method)
                            && (!method.startsWith("<init>") || named.contains(Type.getInternalName(owner)));
                    if (method.startsWith("<clinit>") ? owner != except : isCalled || callbacks.contains(method)) {
                        named.addAll(piece.calls);
                        named.addAll(piece.owners);
                        made.addAll(piece.types);
                        taken.addAll(piece.taken);
                    }
                });
            });
        }
        return taken;
    }

    /** The methods that a library may call on objects of the classes. Only engines run processes, rounds and specifications. */
    private static Set<String> callbacks(Stream<Class<?>> types) {
        return types.flatMap(type -> ClassFiles.above(type).stream())
                .filter(it -> it.isInterface() ? ClassFiles.isOfLibrary(it) : ClassFiles.isOfJdk(it))
                .filter(it -> it != Specification.class)
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .map(it -> it.getName() + Type.getMethodDescriptor(it))
                .collect(Collectors.toSet());
    }

    private static Map<Class<?>, ClassDigest> files(Protocol<?> protocol) {
        Set<String> seen = new LinkedHashSet<>(List.of(Type.getInternalName(protocol.type())));
        protocol.spec()
                .claims()
                .forEach(it -> seen.add(it.where().getClassName().replace('.', '/')));
        SpecificationLookup.all(protocol.type()).forEach(it -> seen.add(Type.getInternalName(it)));
        Deque<String> left = new ArrayDeque<>(seen);
        Map<Class<?>, ClassDigest> files = new HashMap<>();
        for (int read = 0; read < CLASSES && !left.isEmpty(); read++) {
            String name = left.remove();
            file(name, protocol.type().getClassLoader()).ifPresent(file -> {
                files.put(ClassFiles.load(name, protocol.type()), file);
                pieces(file)
                        .flatMap(piece -> Stream.concat(piece.types.stream(), piece.owners.stream()))
                        .filter(it -> seen.add(it) && !KNOWN.matcher(it).matches())
                        .forEach(left::add);
            });
        }
        return files;
    }

    private static Stream<ClassDigest.Piece> pieces(ClassDigest file) {
        return Stream.concat(Stream.of(file.header()), file.methods().values().stream());
    }

    private static Optional<ClassDigest> file(String name, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(name.replace('/', '.'), false, loader);
            return ClassFiles.isOfJdk(type) || KNOWN.matcher(name).matches() ? Optional.empty() : ClassDigest.of(type);
        } catch (ClassNotFoundException | LinkageError e) {
            // what is needed of it is read again, and refused there
            return Optional.empty();
        }
    }
}
