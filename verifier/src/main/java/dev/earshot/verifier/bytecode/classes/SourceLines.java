package dev.earshot.verifier.bytecode.classes;

import dev.earshot.specs.engine.encoding.EncodedText;
import dev.earshot.verifier.logic.transition.CodePlace;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds source lines: in the given roots, beside the class file, and where Maven and Gradle keep sources. */
public final class SourceLines {
    private static final List<String> CUSTOMARY = List.of(
            "../../src/main/java", "../../src/test/java", "../../../../src/main/java", "../../../../src/test/java");

    private final List<Path> roots;
    private final Map<Path, List<String>> files = new HashMap<>();

    public SourceLines(List<Path> roots) {
        this.roots = List.copyOf(roots);
    }

    public Optional<String> line(Class<?> owner, CodePlace place) {
        if (place.line() < 1) {
            return Optional.empty();
        }
        for (Path root : candidates(owner)) {
            List<String> lines = lines(below(root, owner, place));
            if (place.line() <= lines.size()) {
                return Optional.of(lines.get(place.line() - 1));
            }
        }
        return Optional.empty();
    }

    public Optional<Path> file(Class<?> owner, CodePlace place) {
        return candidates(owner).stream()
                .map(root -> below(root, owner, place))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    private static Path below(Path root, Class<?> owner, CodePlace place) {
        return root.resolve(Objects.requireNonNullElse(place.packageName(), owner.getPackageName())
                        .replace('.', '/'))
                .resolve(place.file());
    }

    private List<Path> candidates(Class<?> owner) {
        List<Path> candidates = new ArrayList<>(roots);
        CodeSource code = owner.getProtectionDomain().getCodeSource();
        URL location = code == null ? null : code.getLocation();
        if (location != null && location.getProtocol().equals("file")) {
            try {
                Path classes = Path.of(location.toURI());
                // a source that the command has compiled lies beside its classes
                candidates.add(0, classes);
                CUSTOMARY.forEach(root -> candidates.add(classes.resolve(root).normalize()));
            } catch (URISyntaxException | IllegalArgumentException e) {
                return candidates;
            }
        }
        return candidates;
    }

    private List<String> lines(Path file) {
        return files.computeIfAbsent(file, path -> {
            try {
                return Files.isRegularFile(path)
                        ? EncodedText.legible(Files.readAllBytes(path)).lines().toList()
                        : List.of();
            } catch (IOException e) {
                return List.of();
            }
        });
    }
}
