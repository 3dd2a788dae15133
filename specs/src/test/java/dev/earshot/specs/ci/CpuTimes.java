package dev.earshot.specs.ci;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Records the CPU time and the wall time of each test method, in the folder that the configuration parameter {@value #FOLDER} names.
 *
 * <p>Each class gets a file, whose lines hold those two in milliseconds, tags and a name, separated by tabs. A method's line covers all
 * its invocations. The line of the class has the remainder: shared set-up, and the rules of ArchUnit. The tests of one JVM
 * must run one after the other.
 *
 * <p>JUnit finds this listener as a service, in every module that depends on this module's test jar.
 */
public final class CpuTimes implements TestExecutionListener {
    static final String FOLDER = "earshot.test.cpu-times";

    record Times(long cpu, long wall) {
        Times plus(Times other) {
            return new Times(cpu + other.cpu, wall + other.wall);
        }

        Times minus(Times other) {
            return new Times(cpu - other.cpu, wall - other.wall);
        }
    }

    private record Running(TestIdentifier test, String name, Times start, Times recordedBefore) {}

    private final Supplier<Times> clocks;
    private final Deque<Running> running = new ArrayDeque<>();
    private final List<String> lines = new ArrayList<>();
    private Optional<Path> folder = Optional.empty();

    /** The sum of all lines so far, by which a class leaves out the time of its methods. */
    private Times recorded = new Times(0, 0);

    public CpuTimes() {
        this(() -> new Times(CpuClock.millis(), System.nanoTime() / 1_000_000));
    }

    CpuTimes(Supplier<Times> clocks) {
        this.clocks = clocks;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        folder = plan.getConfigurationParameters().get(FOLDER).map(Path::of);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (folder.isEmpty() || isInMethod()) {
            return;
        }
        TestSource source = test.getSource().orElse(null);
        if (source instanceof ClassSource type) {
            start(test, type.getClassName());
        } else if (source instanceof MethodSource method) {
            start(test, method.getClassName() + "#" + method.getMethodName());
        }
    }

    private boolean isInMethod() {
        return !running.isEmpty() && running.peek().test().getSource().orElseThrow() instanceof MethodSource;
    }

    private void start(TestIdentifier test, String name) {
        running.push(new Running(test, name, clocks.get(), recorded));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (running.isEmpty() || !running.peek().test().equals(test)) {
            return;
        }
        Running finished = running.pop();
        Times own = clocks.get().minus(finished.start()).minus(recorded.minus(finished.recordedBefore()));
        recorded = recorded.plus(own);
        String tags = test.getTags().stream().map(TestTag::getName).sorted().collect(joining(","));
        lines.add(own.cpu() + "\t" + own.wall() + "\t" + tags + "\t" + finished.name());
        if (running.isEmpty()) {
            write(finished.name());
        }
    }

    private void write(String className) {
        try {
            Files.write(Files.createDirectories(folder.orElseThrow()).resolve(className + ".tsv"), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            lines.clear();
        }
    }
}
