package dev.earshot.verifier.store;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.loading.ClassOrigin;
import dev.earshot.specs.loading.ClassPathLoader;
import dev.earshot.specs.loading.ConstantPool;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.transition.TransitionSystem;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a verification has loaded and read, as one line: a hash of the files, a hash of the formulas that were read from
 * them, and the names of the files. The formulas hold the values of all constants that a proof rests on.
 *
 * <p>The files are those that the protocol's loader was asked for, found or not. Only a {@link ClassPathLoader} records
 * these, and only for its own classes, so all that the class files name is added, transitively.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ReportInputs {
    private ReportInputs() {}

    /** The inputs of a protocol that has just been verified. */
    public static String of(Protocol<?> protocol) {
        ClassLoader loader = protocol.type().getClassLoader();
        String formulas = formulas(protocol);
        Set<String> files = named(protocol.type());
        if (loader instanceof ClassPathLoader recording) {
            recording.requested().stream().filter(file -> !isOfJdk(file)).forEach(files::add);
        }
        return contents(files, loader) + " " + formulas + " "
                + files.stream()
                        .map(file -> URLEncoder.encode(file, StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" "));
    }

    /** Whether the protocol has the inputs of this line today. */
    public static boolean areUnchanged(String line, Protocol<?> protocol) {
        String[] words = line.split(" ");
        if (words.length < 3) {
            return false;
        }
        List<String> files = Stream.of(words)
                .skip(2)
                .map(word -> URLDecoder.decode(word, StandardCharsets.UTF_8))
                .toList();
        return words[0].equals(contents(files, protocol.type().getClassLoader()))
                && words[1].equals(formulas(protocol));
    }

    private static String formulas(Protocol<?> protocol) {
        Class<?> type = protocol.type();
        if (ClassOrigin.isOfCatalogue(type) && !(type.getClassLoader() instanceof ClassPathLoader)) {
            // its constants are known to follow from its files, and reading all of it takes seconds
            return "catalogue";
        }
        return KeptText.hash(Reader.create()
                .read(protocol)
                .read()
                .map(TransitionSystem::print)
                .orElse("refused"));
    }

    private static String contents(Collection<String> files, ClassLoader loader) {
        return KeptText.hash(files.stream()
                .map(file -> content(file, loader)
                        .map(bytes -> KeptText.hex(KeptText.sha256().digest(bytes)))
                        .orElse("missing"))
                .collect(Collectors.joining("\n")));
    }

    /** The file of the class, and those outside the JDK that it names, transitively. */
    private static Set<String> named(Class<?> type) {
        Set<String> files = new TreeSet<>(Set.of(ClassPathLoader.fileOf(type.getName())));
        Deque<String> open = new ArrayDeque<>(files);
        while (!open.isEmpty()) {
            for (String name : namedIn(open.remove(), type.getClassLoader())) {
                String file = ClassPathLoader.fileOf(name);
                if (!files.contains(file) && !isOfJdk(file)) {
                    files.add(file);
                    open.add(file);
                }
            }
        }
        return files;
    }

    private static Set<String> namedIn(String file, ClassLoader loader) {
        Optional<byte[]> bytes = content(file, loader);
        try {
            return bytes.isEmpty() ? Set.of() : ConstantPool.of(bytes.get()).all();
        } catch (IOException e) {
            // what is no class file cannot be loaded, so nothing is loaded for it
            return Set.of();
        }
    }

    private static boolean isOfJdk(String file) {
        return file.startsWith("java/") || ClassLoader.getPlatformClassLoader().getResource(file) != null;
    }

    private static Optional<byte[]> content(String file, ClassLoader loader) {
        try (InputStream in = loader.getResourceAsStream(file)) {
            return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
