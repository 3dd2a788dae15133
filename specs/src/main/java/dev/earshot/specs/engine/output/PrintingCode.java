package dev.earshot.specs.engine.output;

import dev.earshot.specs.engine.loading.ClassPathLoader;
import dev.earshot.specs.engine.loading.ConstantPool;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the class files of an algorithm say of its prints and loggers.
 *
 * @param prints whether they name a stream
 * @param logs whether they name a logger
 * @param usesSlf4j whether they name a logger of SLF4J
 * @param loggerNames the names that they may give to a logger: constants, and those of the classes
 */
public record PrintingCode(
        Set<String> classNames, boolean prints, boolean logs, boolean usesSlf4j, Set<String> loggerNames) {
    /** Copies the sets. */
    public PrintingCode {
        classNames = Set.copyOf(classNames);
        loggerNames = Set.copyOf(loggerNames);
    }

    /** Reads the class files, and initialises no class. */
    public static PrintingCode of(List<Class<?>> classes) {
        List<ConstantPool> pools =
                classes.stream().flatMap(type -> poolOf(type).stream()).toList();
        Set<String> classNames = classes.stream().map(Class::getName).collect(Collectors.toSet());
        boolean logs = mention(pools, "/Logger") || mention(pools, "System$Logger");
        Stream<String> loggerNames = Stream.concat(
                classNames.stream(), pools.stream().flatMap(pool -> pool.constantsPassedTo("getLogger").stream()));
        return new PrintingCode(
                classNames,
                mention(pools, "java/io/PrintStream"),
                logs,
                mention(pools, "org/slf4j/Logger"),
                logs ? loggerNames.collect(Collectors.toSet()) : Set.of());
    }

    /** Whether there is anything to mute. */
    public boolean printsOrLogs() {
        return prints || logs;
    }

    private static boolean mention(List<ConstantPool> pools, String name) {
        return pools.stream().anyMatch(pool -> pool.mentions(name));
    }

    private static Optional<ConstantPool> poolOf(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + ClassPathLoader.fileOf(type.getName()))) {
            return file == null ? Optional.empty() : Optional.of(ConstantPool.of(file.readAllBytes()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
