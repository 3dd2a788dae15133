package dev.earshot.verifier.junit;

import dev.earshot.specs.engine.loading.ClassOrigin;
import dev.earshot.specs.engine.loading.ProtocolScanner;
import dev.earshot.specs.engine.loading.ProtocolScanner.Found;
import dev.earshot.verifier.bytecode.constructors.UnprovedConstructors;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;

/**
 * Proves every algorithm of a module, so that one without a test of its own cannot pass unnoticed. Immutable.
 * Return its {@link #obligations} from a {@code @TestFactory}.
 *
 * <pre>{@code
 * Algorithms all = Algorithms.beside(HalfRule.class).broken(HalfRule.class, Expectation.refuted("agreement"));
 * }</pre>
 *
 * @since 0.6.0
 */
@NullMarked
public final class Algorithms {
    private final Class<?> anchor;
    private final List<Found> found;
    private final Map<String, Callable<Stream<DynamicTest>>> named;

    private Algorithms(Class<?> anchor, List<Found> found, Map<String, Callable<Stream<DynamicTest>>> named) {
        this.anchor = anchor;
        this.found = found;
        this.named = named;
    }

    /**
     * The concrete subclasses of {@code RoundProcess}, of any package, in the folder or jar that has this class.
     *
     * @throws IllegalArgumentException if there are none
     */
    public static Algorithms beside(Class<?> type) {
        List<Path> places = ClassOrigin.location(type).stream().toList();
        List<Found> found = ProtocolScanner.in(places, type.getClassLoader(), name -> true).stream()
                .filter(it -> it.kind() != ProtocolScanner.Kind.ABSTRACT)
                .toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("there is no algorithm in the folder or jar of " + type.getName()
                    + "; name one of your algorithms");
        }
        return new Algorithms(type, found, Map.of());
    }

    /** Names an algorithm that is broken on purpose. These claims must fail as expected; its others are not judged. */
    public Algorithms broken(Class<?> type, Expectation failure, Expectation... more) {
        List<Expectation> all =
                Stream.concat(Stream.of(failure), Stream.of(more)).toList();
        return with(type, () -> {
            Verification verification = Earshot.verify(type);
            return all.stream()
                    .map(it -> test(
                            type.getSimpleName() + "." + it.claim() + ": " + it,
                            () -> verification.assertExpected(it)));
        });
    }

    /** Leaves out an algorithm that is checked in another way. It is reported as skipped, with the reason. */
    public Algorithms except(Class<?> type, String reason) {
        return with(type, () -> skipped(type.getName(), reason));
    }

    private Algorithms with(Class<?> type, Callable<Stream<DynamicTest>> tests) {
        if (found.stream().noneMatch(it -> it.name().equals(type.getName()))) {
            throw new IllegalArgumentException(type.getName() + " is not an algorithm in the module of "
                    + anchor.getName() + "; test it with Earshot.obligations");
        }
        var all = new HashMap<>(named);
        if (all.put(type.getName(), tests) != null) {
            throw new IllegalArgumentException(
                    type.getName() + " is named twice; name it once, with all that must fail");
        }
        return new Algorithms(anchor, found, all);
    }

    /**
     * The tests of {@link Earshot#obligations} for each algorithm. One that has no claims, cannot be loaded, or is an
     * anonymous, local or inner class fails. So does one with a public constructor or factory method that no proof covers,
     * unless that is {@linkplain dev.earshot.specs.RoundProcess.UnprovedConstructor excepted}.
     */
    public Stream<DynamicTest> obligations() {
        return found.stream().flatMap(it -> {
            try {
                return named.getOrDefault(it.name(), () -> tests(it)).call();
            } catch (Exception | AssertionError | LinkageError e) {
                // the other algorithms are still verified
                return Stream.of(
                        test(it.name(), () -> Assertions.fail(it.name() + " is not verified: " + e.getMessage(), e)));
            }
        });
    }

    private Stream<DynamicTest> tests(Found algorithm) throws ClassNotFoundException {
        String name = algorithm.name();
        return switch (algorithm.kind()) {
            case PROTOCOL -> {
                Class<?> type = Class.forName(name, false, anchor.getClassLoader());
                yield Stream.concat(Earshot.obligations(type).map(test -> withCommand(test, type)), constructors(type));
            }
            case ABSTRACT -> skipped(name, algorithm.reason());
            case NOT_STATIC, WITHOUT_CLAIMS, UNLOADABLE ->
                throw new AssertionError(algorithm.reason() + "; fix that, or name it in Algorithms.except");
        };
    }

    private Stream<DynamicTest> constructors(Class<?> type) {
        List<String> unproved = UnprovedConstructors.of(type);
        return unproved.isEmpty()
                ? Stream.empty()
                : Stream.of(test(
                        type.getSimpleName() + ": a proof covers each public constructor",
                        () -> Assertions.fail(String.join("\n", unproved))));
    }

    /** A failure gets a command that needs no file of this build. */
    private DynamicTest withCommand(DynamicTest test, Class<?> type) {
        return DynamicTest.dynamicTest(
                test.getDisplayName(), test.getTestSourceUri().orElse(null), () -> {
                    try {
                        test.getExecutable().execute();
                    } catch (AssertionError e) {
                        var failure = Failures.of(
                                e.getMessage() + "\n  again:   "
                                        + TraceFiles.commandLine("verify", type.getName(), type),
                                e.getCause());
                        failure.setStackTrace(e.getStackTrace());
                        throw failure;
                    }
                });
    }

    private static DynamicTest test(String name, Executable check) {
        return DynamicTest.dynamicTest(name, Surefire.source(name, null), check);
    }

    private static Stream<DynamicTest> skipped(String name, String reason) {
        return Stream.of(test(name, () -> {
            String message = name + " is not verified: " + reason;
            // Surefire counts skipped tests, and prints no reason
            System.err.println("skipped: " + message);
            Assumptions.assumeTrue(false, message);
        }));
    }
}
