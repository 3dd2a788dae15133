package dev.earshot.verifier.prove.smt;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Thrown where the solver, which is native code, cannot be loaded. */
public final class UnsupportedPlatformException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private UnsupportedPlatformException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Says what cannot be loaded, why, and where it can be. */
    static UnsupportedPlatformException of(Throwable cause) {
        Throwable root = cause;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return new UnsupportedPlatformException(
                "the solver, Z3 " + Z3.VERSION + ", cannot be loaded on " + System.getProperty("os.name") + " "
                        + System.getProperty("os.arch") + (isMusl(Path.of("/lib")) ? " with musl" : "") + ": "
                        + root.getMessage()
                        + "; proving needs Linux on amd64 or aarch64 with glibc 2.34 and libstdc++ with"
                        + " GLIBCXX_3.4.30 (3.4.29 on aarch64) or newer, macOS 13 or newer on amd64 or aarch64, or"
                        + " Windows on amd64 or x86 with MSVCP140.dll of the Visual C++ Redistributable;"
                        + " exploring, sampling and running need only Java",
                cause);
    }

    /** Whether the C library of this Linux is musl, by its loader in the folder; the solver is linked with glibc. */
    static boolean isMusl(Path folder) {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (DirectoryStream<Path> loaders = Files.newDirectoryStream(folder, "ld-musl-*")) {
            return loaders.iterator().hasNext();
        } catch (IOException e) {
            return false;
        }
    }
}
