package dev.earshot.specs.loading;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.ZipFile;

/**
 * Finds the specifications of a class that lie beside it, as a class or a constant in the same package and the same
 * folder or jar, and that no other class there uses. One that is used may be meant for {@code Protocol.of}.
 */
public final class LooseSpecifications {
    private static final String SUFFIX = ".class";

    /** A sweep makes thousands of protocols of one class. */
    private static final ClassValue<List<String>> FOUND = new ClassValue<>() {
        @Override
        protected List<String> computeValue(Class<?> process) {
            return ClassOrigin.isOfCatalogue(process) ? List.of() : new LooseSpecifications(process).search();
        }
    };

    private final Class<?> process;
    private final Map<String, ConstantPool> pools = new TreeMap<>();
    private final List<String> found = new ArrayList<>();

    private LooseSpecifications(Class<?> process) {
        this.process = process;
    }

    /** For each of them: what is wrong with it, and what to do. */
    public static List<String> slips(Class<?> process, Spec<?> stated) {
        return FOUND.get(process).stream()
                .filter(name -> !UnusedSpecifications.hasStated(name, stated))
                .map(name -> name + " is a specification that nothing uses; " + UnusedSpecifications.remedy(process))
                .toList();
    }

    private List<String> search() {
        ClassOrigin.location(process).ifPresent(this::read);
        String argument = "<L" + process.getName().replace('.', '/');
        pools.forEach((name, pool) -> {
            if (pool.mentions("/Specification" + argument) || pool.mentions("/Spec" + argument)) {
                examine(name);
            }
        });
        return List.copyOf(found);
    }

    /**
     * Refuses a class that has one besides its claims.
     *
     * @throws ProtocolException naming it
     */
    public static void refuse(Class<?> process, Spec<?> stated) {
        UnusedSpecifications.refuse(process, stated, slips(process, stated));
    }

    private void examine(String name) {
        try {
            Class<?> type = Class.forName(name, false, process.getClassLoader());
            if (!hasOwner(type)
                    && UnusedSpecifications.specifies(type, process)
                    && !isUsed(name, pool -> UnusedSpecifications.calls(pool, type))) {
                found.add(name);
            }
            // elsewhere, the class that declares a constant may be its user
            for (Field field : type == process ? type.getDeclaredFields() : new Field[0]) {
                if (field.getType() == Specification.class
                        && UnusedSpecifications.isAbout(field.getGenericType(), process)
                        && !isUsed(name, pool -> pool.refersTo(type, field.getName()))) {
                    found.add(name + "." + field.getName());
                }
            }
        } catch (ClassNotFoundException | LinkageError | TypeNotPresentException e) {
            // left over from an earlier compilation
        }
    }

    /** Whether it is part of a process or of an interface, and so goes with those that extend them. */
    private static boolean hasOwner(Class<?> type) {
        Class<?> outer = type.getDeclaringClass();
        return RoundProcess.class.isAssignableFrom(type) || type.isInterface() || (outer != null && hasOwner(outer));
    }

    private boolean isUsed(String declaring, Predicate<ConstantPool> uses) {
        return pools.entrySet().stream().anyMatch(it -> !it.getKey().equals(declaring) && uses.test(it.getValue()));
    }

    private void read(Path place) {
        String own = ClassPathLoader.fileOf(process.getName());
        String folder = own.substring(0, own.lastIndexOf('/') + 1);
        try {
            if (Files.isDirectory(place.resolve(folder))) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(place.resolve(folder), "*" + SUFFIX)) {
                    for (Path file : files) {
                        add(folder + file.getFileName(), () -> Files.newInputStream(file));
                    }
                }
            } else if (Files.isRegularFile(place)) {
                try (ZipFile jar = new ZipFile(place.toFile())) {
                    jar.stream()
                            .filter(it -> it.getName().startsWith(folder)
                                    && it.getName().endsWith(SUFFIX)
                                    && it.getName().indexOf('/', folder.length()) < 0)
                            .forEach(it -> add(it.getName(), () -> jar.getInputStream(it)));
                }
            }
        } catch (IOException e) {
            throw new ProtocolException(
                    place + " cannot be searched for claims of " + process.getName() + ": " + e.getMessage(), e);
        }
    }

    private interface Source {
        InputStream open() throws IOException;
    }

    private void add(String file, Source source) {
        try (InputStream in = source.open()) {
            pools.put(
                    file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'),
                    ConstantPool.of(in.readAllBytes()));
        } catch (IOException e) {
            // no class can be loaded from it either
        }
    }
}
