package dev.earshot.cli.sources;

import com.sun.source.util.JavacTask;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.verifier.pipeline.pasting.PluginFreeFileManager;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Runs javac on a {@link SourcePath}. Only this class and its outlines need the JDK's compiler modules. */
final class InMemoryJavac extends PluginFreeFileManager {
    /** The newest class files on which the verifier is tested. */
    private static final int NEWEST_RELEASE = 25;

    /** Javac prints its own stack when it fails, as on an expression that is nested too deeply. */
    private static final Pattern STACK_FRAME = Pattern.compile("\tat \\S+\\(.*\\)");

    private final SourcePath sources;
    private final Path directory;
    private final SortedMap<String, byte[]> output = new TreeMap<>();

    private InMemoryJavac(StandardJavaFileManager standard, SourcePath sources, Path directory) {
        super(standard);
        this.sources = sources;
        this.directory = directory;
    }

    /**
     * Returns the class files by their resource names. Beside them are their sources in UTF-8, which reports quote.
     *
     * @param directory what the paths in messages are relative to
     * @throws CompilationException if there are errors
     * @throws InputException if a source that is needed cannot be read
     */
    static SortedMap<String, byte[]> compile(SourcePath sources, List<Path> libraries, Path directory) {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        StandardJavaFileManager standard = javac.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
        try (InMemoryJavac files = new InMemoryJavac(standard, sources, directory)) {
            standard.setLocationFromPaths(StandardLocation.CLASS_PATH, libraries);
            standard.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            files.run(javac);
            return files.output;
        } catch (IOException e) {
            throw new InputException("the compiler cannot read the class path: " + Recordings.why(e), e);
        }
    }

    /** The files that would be {@linkplain CompilationUnits given to javac}; none if there is no compiler. */
    static List<Path> unitsOf(SourcePath sources) {
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        if (javac == null) {
            return List.of();
        }
        StandardJavaFileManager standard = javac.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
        try (InMemoryJavac files = new InMemoryJavac(standard, sources, Path.of(""))) {
            return files.units(javac).stream().map(SourceFile::path).toList();
        } catch (IOException e) {
            throw new InputException("the compiler cannot read the sources: " + Recordings.why(e), e);
        }
    }

    private List<SourceFile> units(JavaCompiler javac) {
        return new CompilationUnits(sources, file -> outline(javac, file)).choose();
    }

    private void run(JavaCompiler javac) {
        List<String> options = new ArrayList<>(List.of("-g", "-proc:none", "-Xprefer:source", "-Xlint:none"));
        if (Runtime.version().feature() > NEWEST_RELEASE) {
            options.addAll(List.of("--release", String.valueOf(NEWEST_RELEASE)));
        }
        List<Input> units = units(javac).stream()
                .map(file -> new Input(file, file.className()))
                .toList();
        StringWriter diagnostics = new StringWriter();
        boolean isCompiled;
        try {
            isCompiled =
                    javac.getTask(diagnostics, this, null, options, null, units).call();
        } catch (RuntimeException e) {
            // javac wraps what a file object throws
            throw e.getCause() instanceof InputException unreadable ? unreadable : e;
        }
        if (!isCompiled) {
            throw new CompilationException(diagnostics
                    .toString()
                    .lines()
                    .filter(STACK_FRAME.asMatchPredicate().negate())
                    .collect(Collectors.joining("\n")));
        }
    }

    private SourceOutline outline(JavaCompiler javac, SourceFile file) {
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        List<Input> unit = List.of(new Input(file, file.className()));
        JavacTask task =
                (JavacTask) javac.getTask(Writer.nullWriter(), this, diagnostics, List.of("-proc:none"), null, unit);
        try {
            return new SourceOutline(
                    task.parse(),
                    diagnostics.getDiagnostics().stream().anyMatch(it -> it.getKind() == Diagnostic.Kind.ERROR));
        } catch (IOException | RuntimeException | StackOverflowError e) {
            // it is unreadable or nested too deeply, which is reported if it is compiled
            return new SourceOutline(List.of(), true);
        }
    }

    @Override
    public Iterable<JavaFileObject> list(
            Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse) throws IOException {
        if (location != StandardLocation.SOURCE_PATH) {
            return super.list(location, packageName, kinds, recurse);
        }
        String prefix = packageName.isEmpty() ? "" : packageName + ".";
        return sources.inPackage(packageName).stream()
                .<JavaFileObject>map(file -> new Input(file, prefix + file.simpleName()))
                .toList();
    }

    @Override
    public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof Input input ? input.binaryName : super.inferBinaryName(location, file);
    }

    @Override
    public boolean contains(Location location, FileObject file) throws IOException {
        return file instanceof Input ? location == StandardLocation.SOURCE_PATH : super.contains(location, file);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
            Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
        String name = ClassPathLoader.fileOf(className);
        if (sibling instanceof Input input) {
            String folder = name.substring(0, name.lastIndexOf('/') + 1);
            output.put(
                    folder + input.file.path().getFileName(), input.file.text().getBytes(StandardCharsets.UTF_8));
        }
        return new Output(name);
    }

    private final class Input extends SimpleJavaFileObject {
        final SourceFile file;
        final String binaryName;

        Input(SourceFile file, String binaryName) {
            super(file.path().toUri(), Kind.SOURCE);
            this.file = file;
            this.binaryName = binaryName;
        }

        @Override
        public String getName() {
            return FileTree.shown(file.path(), directory);
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            if (file.problem().isPresent()) {
                throw new InputException(file.problem().get());
            }
            return file.text();
        }

        /** As with {@code java File.java}, a public class need not be named like its file. */
        @Override
        public boolean isNameCompatible(String simpleName, Kind wanted) {
            return simpleName.endsWith("-info") ? super.isNameCompatible(simpleName, wanted) : wanted == Kind.SOURCE;
        }
    }

    private final class Output extends SimpleJavaFileObject {
        private final String name;

        Output(String name) {
            super(URI.create("memory:/" + ContentHash.of(name)), Kind.CLASS);
            this.name = name;
        }

        @Override
        public OutputStream openOutputStream() {
            return new ByteArrayOutputStream() {
                @Override
                public void close() {
                    output.put(name, toByteArray());
                }
            };
        }
    }
}
