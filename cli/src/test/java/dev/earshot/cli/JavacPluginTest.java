package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static dev.earshot.cli.StillSource.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compiler runs no code of the libraries that it compiles against. */
@Tag("medium")
class JavacPluginTest {
    @TempDir
    Path folder;

    private Path mark() {
        return folder.resolve("created");
    }

    private void declarePlugin() throws IOException {
        Javac.compiled(folder, "Marker", """
                public class Marker implements com.sun.source.util.Plugin {
                    public Marker() { new java.io.File("MARK").mkdir(); }
                    public String getName() { return "Marker"; }
                    public void init(com.sun.source.util.JavacTask task, String... arguments) {}
                }
                """.replace("MARK", mark().toString().replace('\\', '/')));
        StillSource.write(folder.resolve("classes/META-INF/services/com.sun.source.util.Plugin"), "Marker");
    }

    @Test
    void no_plugin_is_created_when_a_source_is_parsed_and_compiled() throws IOException {
        declarePlugin();
        StillSource.write(folder.resolve("Still.java"), text("Still", "1"));

        assertExit(0, StillSource.sample(folder, "Still.java", "--classpath", "classes"));

        assertThat(mark()).doesNotExist();
    }

    @Test
    void nor_when_inferred_invariants_are_compiled() throws IOException {
        declarePlugin();
        String needsInvariant = text("Still", "1; y = 1")
                .replace("int x;", "int x, y;")
                .replace(
                        "update(Mailbox<Boolean> in) {}",
                        "update(Mailbox<Boolean> in) { int old = x; x = y; y = old; }");
        Javac.compiled(folder, "own.Still", needsInvariant);

        Ran inferred = Ran.onToy(folder, "infer", "own.Still", "--classpath", "classes");

        assertExit(0, inferred);
        assertThat(inferred.out()).contains("p.y");
        assertThat(mark()).doesNotExist();
    }
}
