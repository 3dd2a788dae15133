package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import javax.tools.ToolProvider;

/** Compiles method bodies into subclasses of {@link Folding}. */
final class Snippets {
    private final ClassLoader loader;

    /** A body that uses {@code out} is that of {@code send}. */
    Snippets(Path directory, Map<String, String> bodies) throws IOException {
        this(directory, bodies, Snippets::subclass);
    }

    /** The template makes a nested class of a name and a body. */
    Snippets(Path directory, Map<String, String> bodies, BinaryOperator<String> template) throws IOException {
        StringBuilder source = new StringBuilder(
                "import dev.earshot.specs.*; import java.util.*; import java.util.function.*; import java.util.stream.*; public class Snippet {\n");
        bodies.forEach((name, body) -> source.append(template.apply(name, body)));
        Path file = Files.writeString(directory.resolve("Snippet.java"), source + "}");
        String classPath =
                System.getProperty("java.class.path") + File.pathSeparator + System.getProperty("jdk.module.path", "");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", classPath, file.toString()))
                .isZero();
        loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, Snippets.class.getClassLoader());
    }

    private static String subclass(String name, String body) {
        return "public static final class %s<V extends Comparable<V>> extends %s<V> { %s protected void %s { %s } }\n"
                .formatted(
                        name,
                        name.startsWith("Stored") ? Keeping.class.getName() : Folding.class.getName(),
                        body.substring(0, Math.max(0, body.indexOf('§'))),
                        body.contains("out.") ? "send(Outbox<M<V>> out)" : "update(Mailbox<M<V>> in)",
                        body.substring(body.indexOf('§') + 1));
    }

    /** The bodies in these resources, by name. */
    static Map<String, String> load(String... files) throws IOException {
        Map<String, String> bodies = new LinkedHashMap<>();
        for (String file : files) {
            try (InputStream text = Snippets.class.getResourceAsStream("/folds/" + file + ".txt")) {
                new String(text.readAllBytes(), StandardCharsets.UTF_8)
                        .replaceAll("\\R +", " ")
                        .lines()
                        .filter(line -> !line.startsWith("#"))
                        .map(line -> line.split(": ", 2))
                        .forEach(parts ->
                                assertThat(bodies.put(parts[0], parts[1])).isNull());
            }
        }
        return bodies;
    }

    /** Each body with its first alternatives, and under its name and "Other" with the second ones. */
    static Map<String, String> both(Map<String, String> bodies) {
        Map<String, String> both = new LinkedHashMap<>();
        bodies.forEach((name, body) -> {
            both.put(name, body.replaceAll("«(.*?)¦(.*?)»", "$1"));
            both.put(name + "Other", body.replaceAll("«(.*?)¦(.*?)»", "$2"));
        });
        return both;
    }

    Protocol<?> protocol(String name) throws ClassNotFoundException {
        return Protocol.of(loader.loadClass("Snippet$" + name), Map.of());
    }
}
