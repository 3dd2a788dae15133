package dev.earshot.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The tests of this module run on just the jars that the plugin has in a build. So {@link VerifyMojoTest} fails if
 * verification comes to need another library of the command line.
 */
class DependenciesTest {
    /** Maven gives each plugin its own classes and SLF4J. */
    private static final Pattern OF_MAVEN = Pattern.compile("(maven|plexus|org\\.eclipse\\.sisu|slf4j-api)\\b.*");

    private static final Pattern OF_TESTS =
            Pattern.compile("(junit|opentest4j|open-test|apiguardian|assertj|byte-buddy|archunit|surefire)\\b.*");

    @Test
    void the_class_path_has_only_the_libraries_of_verification() {
        assertThat(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .filter(entry -> entry.endsWith(".jar"))
                        .map(entry -> Path.of(entry).getFileName().toString())
                        .filter(jar -> !jar.startsWith("earshot-"))
                        .filter(OF_MAVEN.asMatchPredicate()
                                .or(OF_TESTS.asMatchPredicate())
                                .negate())
                        .map(jar -> jar.replaceFirst("-[0-9.]+jar$", "")))
                .containsExactlyInAnyOrder(
                        "asm", "asm-tree", "jackson-core", "jspecify", "picocli", "turnkey-support", "z3-turnkey");
    }

    @Test
    void no_manifest_adds_the_other_jars_of_the_command_line() {
        assertThat(getClass().getResource("/akka/actor/ActorSystem.class")).isNull();
        assertThat(getClass().getResource("/dev/earshot/log/LogHost.class")).isNull();
    }
}
