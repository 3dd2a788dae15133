package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.Version;
import dev.earshot.verifier.prove.smt.library.LibraryCache;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.jar.JarFile;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.aqua.turnkey.support.TurnKey;
import tools.aqua.turnkey.support.TurnKeyMetadata;

/**
 * Loads Z3's native libraries from the user's cache.
 *
 * <p>The initialiser of Z3's class {@code Native} calls {@code TurnKey.load}, which unpacks the libraries into a new
 * temporary folder at every start. Windows cannot delete a library that is loaded, so those folders stay. TurnKey has
 * no setting for this. {@code Native} is therefore defined with one constant changed, so that it calls {@link #load}.
 * Wherever that or the cache fails, TurnKey loads Z3.
 */
@NullMarked
public final class Z3Loader {
    private static boolean isTried;

    private Z3Loader() {}

    /** Takes effect only before the first use of Z3. */
    static synchronized void install() {
        // a native library serves only the class loader of the class that loads it
        if (isTried || Version.class.getClassLoader() != Z3Loader.class.getClassLoader()) {
            return;
        }
        isTried = true;
        try (InputStream in = Version.class.getResourceAsStream("Native.class")) {
            if (in != null) {
                byte[] redirected = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                        .replace(poolEntry(TurnKey.class), poolEntry(Z3Loader.class))
                        .getBytes(StandardCharsets.ISO_8859_1);
                MethodHandles.privateLookupIn(Version.class, MethodHandles.lookup())
                        .defineClass(redirected);
            }
        } catch (IOException | IllegalAccessException | LinkageError e) {
            // Z3 is on the module path, or the application has used it already
            return;
        }
    }

    /** The name of a class as a constant pool has it: tag, length and text (JVMS 4.4.7). */
    private static String poolEntry(Class<?> type) {
        return "\1\0" + (char) type.getName().length() + type.getName().replace('.', '/');
    }

    /** Called by Z3, in place of {@code TurnKey.load}. */
    public static void load(String prefix, Function<String, @Nullable InputStream> resources) {
        try {
            loadCached(prefix + "/" + platform(System.getProperty("os.name"), System.getProperty("os.arch")) + "/");
        } catch (IOException | InvalidPathException | UnsupportedOperationException | UnsatisfiedLinkError e) {
            // the cache is read-only, shared or mounted noexec, or another class loader has loaded its copy
            TurnKey.load(prefix, resources);
        }
    }

    /** The folder of a platform's libraries in Z3's jar. */
    static String platform(String system, String processor) {
        String family = system.startsWith("Windows")
                ? "windows"
                : system.startsWith("Mac") ? "osx" : system.equals("Linux") ? "linux" : system;
        return family + "/" + (processor.equals("x86_64") ? "amd64" : processor);
    }

    @SuppressWarnings("restricted") // the launchers enable native access
    private static void loadCached(String folder) throws IOException {
        URL description = Version.class.getResource("/" + folder + TurnKey.TURNKEY_FILE_NAME);
        if (description == null || !(description.openConnection() instanceof JarURLConnection connection)) {
            throw new IOException("no jar has " + folder);
        }
        connection.setUseCaches(false);
        try (JarFile jar = connection.getJarFile();
                InputStream in = jar.getInputStream(connection.getJarEntry())) {
            TurnKeyMetadata libraries = TurnKeyMetadata.loadFrom(in);
            Path copy = LibraryCache.ofUser("z3-" + Z3.VERSION).unpack(jar, folder, libraries.bundledLibraries);
            for (String library : libraries.loadCommands) {
                System.load(copy.resolve(library).toString());
            }
        }
    }
}
