package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UncompressedZ3JarTest {
    private static final String LINUX = UncompressedZ3Jar.folder("Linux", "amd64");

    @TempDir
    Path folder;

    private Path commandLine;
    private Path solver;
    private Path unpacked;

    @BeforeEach
    void install() throws IOException {
        commandLine = folder.resolve("earshot-cli.jar");
        solver = Files.createDirectory(folder.resolve("lib")).resolve("z3-turnkey-1.jar");
        unpacked = Files.createDirectory(folder.resolve("cds")).resolve("z3-1.jar");
        jar(commandLine, "cds/z3-1.jar lib/other.jar lib/z3-turnkey-1.jar", List.of());
        jar(solver, "", List.of(LINUX + "libz3.so", "com/microsoft/z3/osx/amd64/libz3.dylib"));
    }

    private static void jar(Path file, String classPath, List<String> names) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (String name : names) {
                out.putNextEntry(new ZipEntry(name));
                out.write("the library".getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @Test
    void the_library_of_this_machine_is_stored_without_compression() throws IOException {
        UncompressedZ3Jar.write(commandLine, LINUX);

        try (ZipFile jar = new ZipFile(unpacked.toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName)).containsExactly(LINUX + "libz3.so");
            ZipEntry library = jar.getEntry(LINUX + "libz3.so");
            assertThat(library.getMethod()).isEqualTo(ZipEntry.STORED);
            assertThat(jar.getInputStream(library)).hasContent("the library");
        }
    }

    @Test
    void writing_it_again_leaves_class_archives_valid() throws IOException {
        UncompressedZ3Jar.write(commandLine, LINUX);
        Path first = Files.move(unpacked, folder.resolve("first"));
        UncompressedZ3Jar.write(commandLine, LINUX);

        assertThat(unpacked).hasSameBinaryContentAs(first);
        assertThat(Files.getLastModifiedTime(unpacked)).isEqualTo(Files.getLastModifiedTime(first));
    }

    @Test
    void a_failure_leaves_no_file() throws IOException {
        byte[] bytes = Files.readAllBytes(solver);
        // the checksum in the directory, which stands 30 bytes before the name
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf(LINUX) - 30] ^= 1;
        Files.write(solver, bytes);

        assertThatThrownBy(() -> UncompressedZ3Jar.write(commandLine, LINUX)).isInstanceOf(IOException.class);
        assertThat(unpacked.getParent()).isEmptyDirectory();
    }

    @Test
    void the_folders_are_those_of_the_solver() {
        for (String known : List.of(
                LINUX,
                UncompressedZ3Jar.folder("Linux", "aarch64"),
                UncompressedZ3Jar.folder("Mac OS X", "x86_64"),
                UncompressedZ3Jar.folder("Mac OS X", "aarch64"))) {
            assertThat(ClassLoader.getSystemResource(known + "turnkey.xml"))
                    .as(known)
                    .isNotNull();
        }
    }
}
