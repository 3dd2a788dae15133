package dev.earshot.cli.options;

import dev.earshot.cli.console.InputException;
import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.specs.engine.loading.ConstantPool;
import dev.earshot.specs.engine.plumbing.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Recognises a folder of the class path that lies below or above the root of its packages. */
@NullMarked
final class MisplacedClasses {
    private MisplacedClasses() {}

    /**
     * Refuses a class file whose path in its folder is not that of the class in it.
     *
     * @param name the binary name that the path suggests
     * @param places each with the text by which it was named
     * @throws InputException with the right folder
     */
    static void refuse(String name, Map<Path, String> places) {
        places.forEach((place, given) -> {
            try {
                Path file = place.resolve(ClassPathLoader.fileOf(name))
                        .toAbsolutePath()
                        .normalize();
                String declared = ConstantPool.of(Files.readAllBytes(file)).name();
                Path expected = Path.of(ClassPathLoader.fileOf(declared));
                if (!declared.equals(name) && file.endsWith(expected)) {
                    String root = Path.of(given, ClassPathLoader.fileOf(name), "../".repeat(expected.getNameCount()))
                            .normalize()
                            .toString();
                    throw new InputException("--classpath names '" + given + "', but the package of " + declared
                            + " begins in another folder; give "
                            + ShellWords.line(List.of("--classpath", root.isEmpty() ? "." : root)));
                }
            } catch (IOException | InvalidPathException e) {
                // the class is in another place, or has another fault
            }
        });
    }
}
