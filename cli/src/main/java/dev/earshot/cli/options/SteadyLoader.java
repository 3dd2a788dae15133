package dev.earshot.cli.options;

import dev.earshot.specs.engine.loading.ClassPathLoader;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives each class file as it was when it was first asked for. Execution, reading and hashing then see the same code,
 * even if a compiler writes to the folder meanwhile.
 */
final class SteadyLoader extends ClassPathLoader {
    private final Map<String, Optional<byte[]>> files = new ConcurrentHashMap<>();
    private final Map<Path, String> given;
    private final List<Path> ofAuthor;

    SteadyLoader(String name, URL[] places, ClassLoader parent) {
        super(name, places, parent);
        this.given = Map.of();
        this.ofAuthor = List.of();
    }

    /**
     * @param given the places in their order, each with the text by which the operator named it
     * @param ofAuthor those of them that are not libraries of a project
     */
    SteadyLoader(String name, Map<Path, String> given, List<Path> ofAuthor, ClassLoader parent) {
        super(name, given.keySet().stream().map(ClassPathLoader::url).toArray(URL[]::new), parent);
        this.given = given;
        this.ofAuthor = ofAuthor;
    }

    @Override
    protected List<Path> placesOfAuthor() {
        return ofAuthor;
    }

    @Override
    protected String describe(Path place) {
        return given.entrySet().stream()
                .filter(each -> each.getKey().toAbsolutePath().normalize().equals(place))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(place.toString());
    }

    @Override
    protected byte[] read(String name) {
        return name.endsWith(".class")
                ? files.computeIfAbsent(name, file -> Optional.ofNullable(super.read(file)))
                        .orElse(null)
                : super.read(name);
    }
}
