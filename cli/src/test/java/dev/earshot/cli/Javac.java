package dev.earshot.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** The compiler, with the classes of this test on its class path. */
final class Javac {
    /** Keeps the jars of the class path open. Indexing them takes longer than compiling a small class. */
    private static final StandardJavaFileManager FILES =
            ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, null);

    private Javac() {}

    /** What it says; an empty string if all is well. */
    static String run(List<String> arguments) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        String[] all = Stream.concat(
                        Stream.of("-cp", System.getProperty("java.class.path"), "-proc:none"), arguments.stream())
                .toArray(String[]::new);
        ToolProvider.getSystemJavaCompiler().run(null, said, said, all);
        return said.toString(StandardCharsets.UTF_8);
    }

    /** A folder with the compiled class, made in the given one. */
    static Path compiled(Path folder, String className, String source) throws IOException {
        Path file = folder.resolve("src").resolve(className.replace('.', '/') + ".java");
        Path classes = folder.resolve("classes");
        Files.createDirectories(file.getParent());
        Files.createDirectories(classes);
        Files.writeString(file, source);
        String said = compile(file, classes);
        if (!said.isEmpty()) {
            throw new AssertionError(said);
        }
        return classes;
    }

    private static synchronized String compile(Path file, Path classes) throws IOException {
        StringWriter said = new StringWriter();
        FILES.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(classes));
        ToolProvider.getSystemJavaCompiler()
                .getTask(said, FILES, null, List.of("-proc:none"), null, FILES.getJavaFileObjects(file))
                .call();
        FILES.flush();
        return said.toString();
    }
}
