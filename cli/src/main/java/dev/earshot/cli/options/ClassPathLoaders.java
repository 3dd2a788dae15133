package dev.earshot.cli.options;

import dev.earshot.cli.sources.ProjectLibraries;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the one loader of a {@link ClassPath}. The modules of a project may use different versions of a library, so the
 * first class or source file that a command names decides whose libraries come first.
 */
@NullMarked
final class ClassPathLoaders {
    /** The name of the loaders, by which a stack frame tells that its code is the operator's. */
    static final String NAME = "--classpath";

    private final Map<Path, String> places;
    private final Optional<ProjectLibraries> libraries;
    private final Optional<Path> source;
    private final Map<List<Path>, ClassLoader> byOrder = new HashMap<>();
    private @Nullable ClassLoader chosen;

    /** @param places come before the libraries, each with its name for messages */
    ClassPathLoaders(Map<Path, String> places, Optional<ProjectLibraries> libraries, Optional<Path> source) {
        this.places = places;
        this.libraries = libraries;
        this.source = source;
    }

    /** The same, with no class loaded. */
    ClassPathLoaders renewed() {
        return new ClassPathLoaders(places, libraries, source);
    }

    /** The loader in which to look for a class. It is chosen if it has that class. */
    synchronized ClassLoader forClass(String name) {
        if (chosen != null || source.isPresent()) {
            return chosen();
        }
        ClassLoader loader = with(libraries.map(it -> it.preferring(name)).orElse(List.of()));
        if (loader.getResource(ClassPathLoader.fileOf(name)) != null) {
            chosen = loader;
        }
        return loader;
    }

    /** A loader in which to look at classes that the command may not use. It chooses nothing. */
    synchronized ClassLoader forSearch() {
        if (chosen != null) {
            return chosen;
        }
        return with(libraries
                .map(it -> source.map(it::preferringModuleOf).orElseGet(it::all))
                .orElse(List.of()));
    }

    /** The loader of all classes that the command uses from now on. */
    synchronized ClassLoader chosen() {
        chosen = forSearch();
        return chosen;
    }

    /** Refuses a class of a second module that has got another version of its library. */
    void requireOwnLibraries(Class<?> type) {
        libraries.ifPresent(it -> it.requireOwn(type));
    }

    private ClassLoader with(List<Path> order) {
        if (places.isEmpty()) {
            return ClassPath.class.getClassLoader();
        }
        return byOrder.computeIfAbsent(order, unused -> {
            Map<Path, String> all = new LinkedHashMap<>(places);
            order.forEach(library -> all.putIfAbsent(library, String.valueOf(library.getFileName())));
            // open as long as the process: classes come when they are first used
            ClassLoader loader =
                    new SteadyLoader(NAME, all, List.copyOf(places.keySet()), ClassPath.class.getClassLoader());
            // enable assertions in the operator's code
            loader.setDefaultAssertionStatus(true);
            return loader;
        });
    }
}
