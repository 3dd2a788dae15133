package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs a JUnit class of a frozen program, as its own build would. */
final class JUnitRun implements TestExecutionListener {
    private final List<String> passed = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();

    private JUnitRun() {}

    /** Asserts that no test of the class fails or is aborted, and returns the names of its tests. */
    static List<String> passed(Path classes, String name) throws IOException, ClassNotFoundException {
        JUnitRun results = new JUnitRun();
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = FrozenRelease.loader(classes)) {
            // Config finds application.conf through this loader, and Akka the classes of messages
            Thread.currentThread().setContextClassLoader(loader);
            LauncherFactory.create(LauncherConfig.builder()
                            .enableTestExecutionListenerAutoRegistration(false)
                            .build())
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(loader.loadClass(name)))
                                    .filters(EngineFilter.includeEngines("junit-jupiter"))
                                    .build(),
                            results);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
        assertThat(results.failures).as("the failures of %s", name).isEmpty();
        return results.passed;
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        result.getThrowable().ifPresent(failures::add);
        if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
            passed.add(test.getDisplayName());
        }
    }
}
