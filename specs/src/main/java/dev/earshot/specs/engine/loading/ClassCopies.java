package dev.earshot.specs.engine.loading;

import dev.earshot.specs.Spec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Loads all classes anew but those of the JDK, the model and SLF4J: a package is one only within one loader. Whoever reads
 * the class file of a copy gets the one that runs, without its probes.
 */
public final class ClassCopies extends ClassLoader {
    private final Map<String, byte[]> files;
    private final BiFunction<String, byte[], byte[]> probing;

    /** @param files class files that are new or replace those of the original's loader, by {@link #fileOf} */
    public ClassCopies(Class<?> original, Map<String, byte[]> files) {
        this(original, files, (file, bytes) -> bytes);
    }

    /** @param probing gives the class file that runs, for the name and content of one; it may only add calls that watch */
    public ClassCopies(Class<?> original, Map<String, byte[]> files, BiFunction<String, byte[], byte[]> probing) {
        super(original.getClassLoader().getName(), original.getClassLoader());
        this.files = Map.copyOf(files);
        this.probing = probing;
        setDefaultAssertionStatus(original.desiredAssertionStatus());
    }

    /** As in {@code a/B$C.class}. */
    public static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    @Override
    public @Nullable InputStream getResourceAsStream(String name) {
        return files.containsKey(name)
                ? new ByteArrayInputStream(files.get(name))
                : getParent().getResourceAsStream(name);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> known = findLoadedClass(name);
        if (known != null) {
            return known;
        }
        if (!files.containsKey(fileOf(name)) && isShared(name)) {
            return super.loadClass(name, resolve);
        }
        try (InputStream in = getResourceAsStream(fileOf(name))) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = probing.apply(fileOf(name), in.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private boolean isShared(String name) {
        URL file = getResource(fileOf(name));
        return file == null || file.getProtocol().equals("jrt") || isOfModel(name) || ClassOrigin.isOfSlf4j(name);
    }

    /** Whether the class of this name is in a package of the model, which all copies share. */
    public static boolean isOfModel(String name) {
        return name.startsWith(Spec.class.getPackageName() + ".");
    }
}
