package dev.earshot.runtime.metrics;

import dev.earshot.specs.api.Internal;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.exporter.httpserver.HTTPServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** The meters of one member in a registry. Their names begin with {@code earshot}. */
public final class Meters implements AutoCloseable {
    private final MeterRegistry registry;
    private final String[] common;
    private final Runnable stop;
    /** Each with what it reads, which Micrometer holds only weakly. */
    private final Map<Meter, Object> meters = new HashMap<>();

    private Meters(MeterRegistry registry, Runnable stop, String... common) {
        this.registry = registry;
        this.stop = stop;
        this.common = common.clone();
    }

    /** In a registry of the caller's, with these keys and values as tags of all. */
    public static Meters in(MeterRegistry registry, String... tags) {
        return new Meters(registry, () -> {}, tags);
    }

    /** In a registry of their own, which Prometheus reads at {@code /metrics}, over plain HTTP. */
    public static Meters served(InetSocketAddress address) throws IOException {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        if (address.isUnresolved()) {
            throw new UnknownHostException(address.getHostString());
        }
        HTTPServer server = HTTPServer.builder()
                .inetAddress(address.getAddress())
                .port(address.getPort())
                .registry(registry.getPrometheusRegistry())
                .executorService(new ScrapeThreads())
                .buildAndStart();
        return new Meters(registry, server::close);
    }

    /** Further meters in the same registry, with these tags only. They are closed on their own. */
    public Meters beside(String... tags) {
        return in(registry, tags);
    }

    /** Adds a number that only grows. */
    public void counter(String name, String description, LongSupplier value, String... tags) {
        meters.put(
                FunctionCounter.builder("earshot." + name, value, LongSupplier::getAsLong)
                        .description(description)
                        .tags(common)
                        .tags(tags)
                        .register(registry),
                value);
    }

    /** Adds a number that goes up and down. */
    public void gauge(String name, String description, LongSupplier value) {
        gauge(name, description, value, new String[0]);
    }

    /**
     * The same with further tags.
     *
     * @hidden
     */
    @Internal
    public void gauge(String name, String description, LongSupplier value, String... tags) {
        meters.put(
                Gauge.builder("earshot." + name, value, LongSupplier::getAsLong)
                        .description(description)
                        .tags(common)
                        .tags(tags)
                        .register(registry),
                value);
    }

    /** Adds a histogram of times; the returned consumer takes nanoseconds. */
    public LongConsumer timer(String name, String description) {
        Timer timer = Timer.builder("earshot." + name)
                .description(description)
                .tags(common)
                .publishPercentileHistogram()
                .minimumExpectedValue(Duration.ofNanos(100_000))
                .register(registry);
        meters.put(timer, timer);
        return nanos -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Takes them out of the registry. */
    @Override
    public void close() {
        stop.run();
        meters.keySet().forEach(registry::remove);
    }
}
