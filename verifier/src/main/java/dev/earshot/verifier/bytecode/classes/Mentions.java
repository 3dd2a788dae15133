package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.loading.Specifications;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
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
        Set<String> seen = new LinkedHashSet<>(List.of(Type.getInternalName(protocol.type())));
        protocol.spec()
                .claims()
                .forEach(it -> seen.add(it.where().getClassName().replace('.', '/')));
        Specifications.all(protocol.type()).forEach(it -> seen.add(Type.getInternalName(it)));
        Deque<String> left = new ArrayDeque<>(seen);
        Set<Object> constants = new HashSet<>();
        for (int read = 0; read < CLASSES && !left.isEmpty(); read++) {
            for (ClassDigest.Piece piece : pieces(left.remove(), protocol.type().getClassLoader())) {
                constants.addAll(piece.constants);
                Stream.concat(piece.types.stream(), piece.owners.stream())
                        .filter(it -> seen.add(it) && !KNOWN.matcher(it).matches())
                        .forEach(left::add);
            }
        }
        return Set.copyOf(constants);
    }

    private static List<ClassDigest.Piece> pieces(String name, ClassLoader loader) {
        try {
            Class<?> type = Class.forName(name.replace('/', '.'), false, loader);
            return Stream.of(type)
                    .filter(it ->
                            !ClassFiles.isOfJdk(it) && !KNOWN.matcher(name).matches())
                    .flatMap(it -> ClassDigest.of(it).stream())
                    .flatMap(file -> Stream.concat(Stream.of(file.header()), file.methods().values().stream()))
                    .toList();
        } catch (ClassNotFoundException | LinkageError e) {
            // what is needed of it is read again, and refused there
            return List.of();
        }
    }
}
