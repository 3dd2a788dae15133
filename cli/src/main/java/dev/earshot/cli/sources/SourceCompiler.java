package dev.earshot.cli.sources;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.console.Recordings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Compiles source files, and the sources that they use, unless the cache has their classes. It runs none of their code. */
public final class SourceCompiler {
    private final Console console;
    private final List<Path> libraries;
    private final String libraryVersions;

    /**
     * Compiles against these jars and folders.
     *
     * @param libraryVersions a text that changes whenever a library does
     */
    public SourceCompiler(Console console, List<Path> libraries, String libraryVersions) {
        this.console = console;
        this.libraries = libraries;
        this.libraryVersions = libraryVersions;
    }

    /**
     * Compiles the files as they are now.
     *
     * @param moreRoots where sources are looked for after the folders and package roots of the files
     */
    public Compilation compile(List<Path> files, List<Path> moreRoots) {
        List<SourceFile> named = files.stream().map(SourceFile::read).toList();
        SourcePath sources = new SourcePath(named, moreRoots);
        ClassCache cache = new ClassCache(console.caches().resolve("classes"));
        try {
            // a new package is in none of the folders that a cached compilation has searched
            String key = ContentHash.of(
                    List.of(Runtime.version(), libraries, libraryVersions, moreRoots, named, sources.packages())
                            .toString());
            return cache.find(key, sources).orElseGet(() -> keep(cache, key, sources, javac(sources)));
        } catch (CompilationException e) {
            return new Compilation(Optional.empty(), String.valueOf(e.getMessage()), sources.searched());
        } catch (InputException e) {
            return new Compilation(Optional.empty(), "error: " + e.getMessage(), sources.searched());
        }
    }

    private SortedMap<String, byte[]> javac(SourcePath sources) {
        if (ModuleLayer.boot().findModule("jdk.compiler").isEmpty()) {
            throw new InputException("this Java has no compiler, which a source file needs; set JAVA_HOME to a JDK,"
                    + " or name a compiled class and its --classpath");
        }
        SortedMap<String, byte[]> files = InMemoryJavac.compile(sources, libraries, console.directory());
        for (String file : files.keySet()) {
            // the loader would take Earshot's class, and the verdict would not be about the source
            if (file.endsWith(".class")
                    && !file.endsWith("-info.class")
                    && !file.startsWith("dev/earshot/protocols/")
                    && SourceCompiler.class.getResource("/" + file) != null) {
                throw new InputException("the sources declare "
                        + file.replaceFirst("(\\$.*)?\\.class$", "").replace('/', '.')
                        + ", which is part of Earshot and cannot be replaced; move the copy to a package of your own");
            }
        }
        return files;
    }

    /** A read-only cache only costs time: the classes then go to a folder that ends with this JVM. */
    private Compilation keep(ClassCache cache, String key, SourcePath sources, SortedMap<String, byte[]> files) {
        try {
            return cache.keep(key, sources, files);
        } catch (IOException | UncheckedIOException unwritable) {
            try {
                Path temporary = Files.createTempDirectory("earshot-classes-");
                Compilation compiled = new ClassCache(temporary).keep(key, sources, files);
                try (Stream<Path> written = Files.walk(temporary)) {
                    written.forEach(file -> file.toFile().deleteOnExit());
                }
                return compiled;
            } catch (IOException e) {
                throw Recordings.unwritable("the compiled classes", console.caches(), e, "XDG_CACHE_HOME");
            }
        }
    }
}
