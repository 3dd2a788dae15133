package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryReadingTest {
    @TempDir
    Path folder;

    private final List<String> read = new ArrayList<>();

    @Tag("medium")
    @Test
    void a_library_is_read_only_for_the_hash_and_no_class_file_twice() throws Exception {
        try (URLClassLoader loader = loader()) {
            Protocol<?> protocol = Protocol.of(loader.loadClass("Using"), Map.of());

            assertThat(read).contains("Using.class").doesNotContain("Library.class");

            read.clear();
            CodeIdentity.of(protocol.type());
            CodeIdentity.of(loader.loadClass("Library"));

            assertThat(read).containsExactly("Library.class");
        }
    }

    /** Loads an algorithm from a folder, and its library from a jar. */
    private URLClassLoader loader() throws IOException {
        Path source = Files.writeString(folder.resolve("Using.java"), """
                import dev.earshot.specs.*;
                import java.util.List;
                public class Using extends DecidingProcess<Integer, Integer> {
                    protected void init(Integer input) {}
                    protected List<Round<?>> rounds() { return List.of(new Ask()); }
                    class Ask extends Round<Integer> {
                        public void send(Outbox<Integer> out) {}
                        public void update(Mailbox<Integer> in) { decide(Library.answer()); }
                    }
                }
                class Library { static int answer() { return 1; } }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        Path jar = folder.resolve("library.jar");
        try (FileSystem zip = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            Files.move(folder.resolve("Library.class"), zip.getPath("Library.class"));
        }
        return new URLClassLoader(new URL[] {folder.toUri().toURL(), jar.toUri().toURL()}) {
            @Override
            public InputStream getResourceAsStream(String name) {
                read.add(name);
                return super.getResourceAsStream(name);
            }
        };
    }
}
