package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.project.FixtureRepository;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Projects that {@code earshot new} made with a release are upgraded, compile, and pass their own tests. */
class FrozenProjectsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "SIXTH, 0.5.0, project-pom.xml",
        "SIXTH, 0.5.0, project-akka-pom.xml",
        "SEVENTH, 0.6.0, project-pom.xml",
        "SEVENTH, 0.6.0, project-akka-pom.xml",
        "EIGHTH, 0.7.0, project-pom.xml",
        "EIGHTH, 0.7.0, project-akka-pom.xml",
        "NINTH, 0.8.0, project-pom.xml",
        "NINTH, 0.8.0, project-akka-pom.xml"
    })
    void the_upgrade_of_a_generated_project_changes_only_the_version_in_its_pom(
            FrozenRelease release, String version, String name) throws IOException {
        String released = Files.readString(release.file(name));
        Path pom = Files.writeString(folder.resolve("pom.xml"), released);

        System.setProperty("earshot.repository", FixtureRepository.shared().toString());
        try {
            CommandResult ran = CommandResult.in(folder, "new", "--upgrade", ".");

            assertThat(ran.exit()).as(ran.err()).isZero();
        } finally {
            System.clearProperty("earshot.repository");
        }
        assertThat(pom).hasContent(released.replace(">" + version + "<", ">" + FixtureRepository.version() + "<"));
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({
        "SECOND, sources, TwoThirdsVoteTest",
        "SEVENTH, projects/voting, TwoThirdsVoteTest",
        "SEVENTH, projects/seats, MyLastVotingTest",
        "EIGHTH, projects/voting, TwoThirdsVoteTest",
        "EIGHTH, projects/seats, MyLastVotingTest",
        "NINTH, projects/seats, MyLastVotingTest"
    })
    void the_test_of_a_generated_project_passes(FrozenRelease release, String sources, String name) throws Throwable {
        try (URLClassLoader loader = FrozenRelease.loader(release.compile(sources))) {
            Class<?> type = loader.loadClass("org.example." + name);
            Method factory = type.getDeclaredMethod("every_claim_is_proved");
            factory.setAccessible(true);

            List<DynamicTest> tests = ((Stream<?>) factory.invoke(instanceOf(type)))
                    .map(DynamicTest.class::cast)
                    .toList();

            assertThat(tests).anyMatch(test -> test.getDisplayName().contains("agreement"));
            for (DynamicTest test : tests) {
                test.getExecutable().execute();
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"SEVENTH, 3", "EIGHTH, 5"})
    void the_generated_akka_application_passes_its_tests(FrozenRelease release, int tests) throws Exception {
        assertApplicationPasses(release, tests);
    }

    /** The application of 0.8.0 is that of 0.7.0 with one more test, in which a node reaches no other. */
    @Tag("heavy")
    @Test
    void the_generated_akka_application_passes_its_test_of_a_lone_node() throws Exception {
        assertApplicationPasses(FrozenRelease.NINTH, 6);
    }

    private void assertApplicationPasses(FrozenRelease release, int tests) throws Exception {
        Path classes = release.compile("projects/seats");
        release.copy("projects/seats/application.conf", classes);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = FrozenRelease.loader(classes)) {
            // Config finds application.conf through this loader
            Thread.currentThread().setContextClassLoader(loader);
            Object test = instanceOf(loader.loadClass("org.example.SeatsTest"));
            Field journals = test.getClass().getDeclaredField("journals");
            journals.setAccessible(true);
            journals.set(null, folder);

            invokeAll(test, BeforeAll.class);
            try {
                assertThat(invokeAll(test, Test.class)).isEqualTo(tests);
            } finally {
                invokeAll(test, AfterAll.class);
            }
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static Object instanceOf(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    /** Calls the methods with this annotation, and returns their number. */
    private static int invokeAll(Object test, Class<? extends Annotation> annotation)
            throws ReflectiveOperationException {
        List<Method> methods = Stream.of(test.getClass().getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(annotation))
                .toList();
        for (Method method : methods) {
            method.setAccessible(true);
            method.invoke(test);
        }
        return methods.size();
    }
}
