package dev.earshot.log.simulation;

import dev.earshot.log.replica.ReplicaHost;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/** A copy of the log and of its simulation, with a bug planted in the source of one class. */
public final class Mutant extends URLClassLoader {
    private static final String ROOT = "dev.earshot.log.";
    private static final Path SOURCES = Path.of(System.getProperty("basedir", "."), "src/main/java/dev/earshot/log");

    /** Names the check that a seed violates, or is empty. Only types of the JDK pass between the two copies. */
    public static final class Trial implements LongFunction<String> {
        public Trial() {}

        @Override
        public String apply(long seed) {
            try {
                new Simulation(seed).run();
                return "";
            } catch (Violation violation) {
                return violation.check().name();
            }
        }
    }

    /**
     * Compiles the changed class into this empty folder.
     *
     * @param file the class, relative to the log's root package, such as {@code replica/Reads}
     * @param text what is replaced; it must occur once, but for white space
     */
    public Mutant(String file, String text, String replacement, Path folder) throws IOException {
        super(
                new URL[] {
                    compile(file, source(file, text, replacement), folder), home(ReplicaHost.class), home(Mutant.class)
                },
                Mutant.class.getClassLoader());
    }

    /** The changed source. */
    static String source(String file, String text, String replacement) throws IOException {
        String source = Files.readString(SOURCES.resolve(file + ".java"));
        Pattern pattern = Pattern.compile(text.replace(" ", "")
                .chars()
                .mapToObj(each -> Pattern.quote(Character.toString(each)))
                .collect(Collectors.joining("\\s*")));
        long found = pattern.matcher(source).results().count();
        if (found != 1) {
            throw new AssertionError(file + " has `" + text + "` " + found
                    + " times instead of once; plant the bug in the present text");
        }
        return pattern.matcher(source).replaceFirst(Matcher.quoteReplacement(replacement));
    }

    private static URL compile(String name, String source, Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve(Path.of(name + ".java").getFileName()), source);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String[] arguments = {
            "-proc:none",
            "-encoding",
            "UTF-8",
            "-cp",
            System.getProperty("java.class.path"),
            "-d",
            folder.toString(),
            file.toString()
        };
        if (ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments) != 0) {
            throw new AssertionError(
                    "the changed " + name + " does not compile: " + errors.toString(StandardCharsets.UTF_8));
        }
        return folder.toUri().toURL();
    }

    private static URL home(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    @SuppressWarnings("unchecked")
    LongFunction<String> trial() throws ReflectiveOperationException {
        return (LongFunction<String>) copyOf(Trial.class);
    }

    /** A new object of this class as the changed copy has it. */
    public Object copyOf(Class<?> type) throws ReflectiveOperationException {
        return loadClass(type.getName()).getConstructor().newInstance();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(ROOT)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}
