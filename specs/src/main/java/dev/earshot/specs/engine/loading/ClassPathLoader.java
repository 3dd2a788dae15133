package dev.earshot.specs.engine.loading;

import dev.earshot.specs.RoundProcess;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads a user's classes, which win over those of the catalogue. The JDK, the rest of Earshot and its libraries come
 * from the parent.
 *
 * <p>The catalogue's classes are defined here even if the class path has none of them. So they link against the user's
 * copy of a base class, and share their packages with the user's classes.
 */
public class ClassPathLoader extends URLClassLoader {
    /** The package of the catalogue, with a final dot. */
    static final String CATALOGUE = "dev.earshot.protocols.";

    private static final String MODEL = RoundProcess.class.getPackageName() + ".";
    private static final String SUFFIX = ".class";

    /** A loader of these folders and jars. */
    public ClassPathLoader(String name, URL[] places, @Nullable ClassLoader parent) {
        super(name, places, parent);
    }

    /** The resource name of a class file, as in {@code a/B$C.class}. */
    public static String fileOf(String className) {
        return className.replace('.', '/') + SUFFIX;
    }

    /** How reports name a folder or jar of this loader. */
    protected String describe(Path place) {
        return place.toString();
    }

    /** The folders and jars that are searched for the claims of its algorithms, besides their own. */
    protected List<Path> placesOfAuthor() {
        return List.of();
    }

    /** The content of a resource; null if there is none or it cannot be read. */
    protected byte @Nullable [] read(String name) {
        return content(getResource(name));
    }

    @Override
    public final @Nullable URL getResource(String name) {
        URL own = name.replace('/', '.').startsWith(CATALOGUE) ? findResource(name) : null;
        return own != null ? own : super.getResource(name);
    }

    @Override
    public final @Nullable InputStream getResourceAsStream(String name) {
        byte[] bytes = read(name);
        return bytes == null ? null : new ByteArrayInputStream(bytes);
    }

    @Override
    protected final Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(MODEL)) {
            requireNoCopy(name);
        }
        if (!name.startsWith(CATALOGUE)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> known = findLoadedClass(name);
            return known != null ? known : findClass(name);
        }
    }

    @Override
    protected final Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = read(fileOf(name));
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        Path place = placeOf(name);
        CodeSource source = place == null
                ? Class.forName(name, false, getParent()).getProtectionDomain().getCodeSource()
                : new CodeSource(url(place), (CodeSigner[]) null);
        try {
            return defineClass(name, bytes, 0, bytes.length, source);
        } catch (UnsupportedClassVersionError e) {
            throw e;
        } catch (ClassFormatError e) {
            // the JVM does not always say which file is damaged
            ClassFormatError named = new ClassFormatError(fileOf(name) + ": " + e.getMessage());
            named.addSuppressed(e);
            throw named;
        }
    }

    /**
     * Refuses an edited copy of a class of the model, which would be ignored. Another release of the whole model is no
     * such copy: users compile against it.
     */
    private void requireNoCopy(String name) {
        Path place = placeOf(name);
        if (place != null && !place.equals(placeOf(RoundProcess.class.getName())) && differsFromParent(name)) {
            throw new LinkageError(describe(place) + " has a copy of " + name
                    + ", which is part of Earshot and cannot be replaced; move the copy to a package of your own");
        }
    }

    /** Whether both the class path and the parent have this class, with different content. */
    final boolean differsFromParent(String className) {
        String file = fileOf(className);
        byte[] own = content(findResource(file));
        byte[] other =
                own == null || getParent() == null ? null : content(getParent().getResource(file));
        return other != null && !Arrays.equals(own, other);
    }

    /** The first folder or jar of the class path that has the class; null if none has. */
    final @Nullable Path placeOf(String className) {
        URL file = findResource(fileOf(className));
        if (file == null) {
            return null;
        }
        String address = file.toString();
        if (file.getProtocol().equals("jar")) {
            return Path.of(URI.create(address.substring("jar:".length(), address.lastIndexOf("!/"))))
                    .normalize();
        }
        int end = address.length();
        for (int depth = className.split("\\.", -1).length; depth > 0; depth--) {
            end = address.lastIndexOf('/', end - 1);
        }
        return Path.of(URI.create(address.substring(0, end + 1))).normalize();
    }

    /** The address of a folder or jar. */
    public static URL url(Path place) {
        try {
            return place.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new AssertionError("a path without an address: " + place, e);
        }
    }

    /** Bypasses the cache of open jars, which would give a later loader an earlier jar. */
    private static byte @Nullable [] content(@Nullable URL file) {
        if (file == null) {
            return null;
        }
        try {
            URLConnection connection = file.openConnection();
            connection.setUseCaches(false);
            try (InputStream in = connection.getInputStream()) {
                return in.readAllBytes();
            }
        } catch (IOException e) {
            return null;
        }
    }
}
