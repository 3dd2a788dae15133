package dev.earshot.experiments.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.experiments.Experiment;
import dev.earshot.experiments.Toys;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RealRunTest {
    /** A clock for which the JVM stands still for so long after a few looks at it. */
    private static LongSupplier stopping(Duration still) {
        AtomicInteger looks = new AtomicInteger();
        return () -> System.nanoTime() + (looks.incrementAndGet() > 20 ? still.toNanos() : 0);
    }

    private static Measurements run(String limit, Duration still) throws InterruptedException {
        Experiment experiment = Toys.read("protocol: ToyOneThirdRule\nn: 3\ndelay: none\ntimeout: 5s\nengine: akka\n"
                + "load: rate(100/s)\ninstances: 200\nlimit: " + limit + "\n");
        return new RealRun(experiment.settings().get(0).parameters(), 1, stopping(still)).run();
    }

    @Tag("medium")
    @Test
    void the_latency_of_instances_that_came_while_nothing_moved_counts_from_when_they_were_due() throws Exception {
        Measurements measured = run("600s", Duration.ofSeconds(4));

        assertThat(measured.get(Metric.PROPOSED)).isEqualTo(200);
        assertThat(measured.get(Metric.DECIDED)).isEqualTo(200);
        // nearly all were due within the four seconds, and were proposed after them
        assertThat(measured.get(Metric.LATENCY_P99)).isGreaterThan(3e9);
        assertThat(measured.get(Metric.LATENCY)).isGreaterThan(1e9);
    }

    @Test
    void instances_that_were_due_before_the_limit_and_were_not_proposed_are_undecided() throws Exception {
        Measurements measured = run("1s", Duration.ofSeconds(4));

        assertThat(measured.get(Metric.DECIDED)).isLessThan(20);
        // a hundred a second in the mean
        assertThat(measured.get(Metric.PROPOSED)).isBetween(60.0, 150.0);
        assertThat(measured.get(Metric.LATENCY)).isInfinite();
    }
}
