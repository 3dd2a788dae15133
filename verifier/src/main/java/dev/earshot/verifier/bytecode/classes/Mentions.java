package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.loading.Specifications;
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
 *
 * @hidden
 */
@Internal
@NullMarked
public final class Mentions {
    private static final int CLASSES = 400;
    private static final Pattern KNOWN =
            Pattern.compile("java/.*|dev/earshot/specs/(heardof/|lockstep/|sequence/)?[^/]*");

    private Mentions() {}

    /** Integers as {@code Long}, texts as {@code String}. */
    public static Set<Object> of(Protocol<?> protocol) {
        return files(protocol).values().stream()
                .flatMap(Mentions::pieces)
                .flatMap(piece -> piece.constants.stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The names, with descriptors, of the members that the static initialisers of all other classes may reach. */
    public static Set<String> ofInitialisers(Protocol<?> protocol, Class<?> except) {
        Map<String, ClassDigest> files = files(protocol);
        Set<String> named = new HashSet<>();
        for (int known = -1; known < named.size(); ) {
            known = named.size();
            files.forEach((owner, file) -> file.methods().forEach((method, piece) -> {
                if (method.startsWith("<clinit>")
                        ? !owner.equals(Type.getInternalName(except))
                        : named.contains(method) && (!method.startsWith("<init>") || named.contains(owner))) {
                    named.addAll(piece.calls);
                    named.addAll(piece.owners);
                }
            }));
        }
        return named;
    }

    private static Map<String, ClassDigest> files(Protocol<?> protocol) {
        Set<String> seen = new LinkedHashSet<>(List.of(Type.getInternalName(protocol.type())));
        protocol.spec()
                .claims()
                .forEach(it -> seen.add(it.where().getClassName().replace('.', '/')));
        Specifications.all(protocol.type()).forEach(it -> seen.add(Type.getInternalName(it)));
        Deque<String> left = new ArrayDeque<>(seen);
        Map<String, ClassDigest> files = new HashMap<>();
        for (int read = 0; read < CLASSES && !left.isEmpty(); read++) {
            String name = left.remove();
            file(name, protocol.type().getClassLoader()).ifPresent(file -> {
                files.put(name, file);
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
