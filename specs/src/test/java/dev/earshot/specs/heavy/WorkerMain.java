package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** A JVM on the test class path of one module. It lists the heavy tests, or runs those whose IDs it reads. */
final class WorkerMain {
    /** Begins the line that ends a part's output. */
    static final String FINISHED = "heavy part finished: ";

    private WorkerMain() {}

    /** With a folder of classes and a file, writes the list into that file. */
    public static void main(String[] arguments) throws IOException {
        Launcher launcher = LauncherFactory.create();
        if (arguments.length == 2) {
            Files.write(Path.of(arguments[1]), list(launcher, Path.of(arguments[0])));
            return;
        }
        PrintStream out = System.out;
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String id = in.readLine(); id != null; id = in.readLine()) {
            out.println("\n" + FINISHED + run(launcher, id, out));
        }
        System.exit(0);
    }

    private static LauncherDiscoveryRequestBuilder request() {
        return LauncherDiscoveryRequestBuilder.request().filters(EngineFilter.includeEngines("junit-jupiter"));
    }

    private static List<String> list(Launcher launcher, Path classes) {
        TestPlan plan = launcher.discover(request()
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(classes)))
                .filters(ClassNameFilter.includeClassNamePatterns(".*Test.*"), TagFilter.includeTags("heavy"))
                .build());
        Map<String, List<String>> lines = new TreeMap<>();
        for (TestIdentifier root : plan.getRoots()) {
            for (TestIdentifier test : plan.getDescendants(root)) {
                if (test.getSource().orElse(null) instanceof MethodSource method) {
                    String name = method.getJavaClass().getSimpleName() + "#" + method.getMethodName();
                    if (lines.put(name, parts(name, test.getUniqueId(), method.getJavaMethod())) != null) {
                        throw new IllegalStateException("two heavy tests are named " + name + "; rename one");
                    }
                }
            }
        }
        return lines.values().stream().flatMap(List::stream).toList();
    }

    /** A line with the name and the ID of the method, or one for each of its repetitions. */
    static List<String> parts(String name, String id, Method method) {
        RepeatedTest repeated = method.getAnnotation(RepeatedTest.class);
        return repeated == null
                ? List.of(name + "\t" + id)
                : IntStream.rangeClosed(1, repeated.value())
                        .mapToObj(i -> name + "#" + i + "\t" + id + "/[test-template-invocation:#" + i + "]")
                        .toList();
    }

    private static Result run(Launcher launcher, String id, PrintStream out) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        launcher.execute(
                request().selectors(DiscoverySelectors.selectUniqueId(id)).build(), listener);
        TestExecutionSummary summary = listener.getSummary();
        for (TestExecutionSummary.Failure failure : summary.getFailures()) {
            out.println("FAILED " + failure.getTestIdentifier().getDisplayName());
            failure.getException().printStackTrace(out);
        }
        if (summary.getTotalFailureCount() > 0) {
            return Result.FAILED;
        }
        long passed = summary.getTestsSucceededCount();
        return passed > 0 && passed == summary.getTestsFoundCount() ? Result.PASSED : Result.SKIPPED;
    }
}
