package dev.earshot.log.simulation;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Runs a range of seeds, or prints the trace of one. */
public final class Seeds {
    private static final int PROGRESS = 1000;
    private static final int MOST_VIOLATIONS = 20;

    final Map<Event, Long> runsWith = new EnumMap<>(Event.class);
    final List<Violation> violations = new ArrayList<>();
    private long runs;

    /** {@code FIRST COUNT} runs these seeds, and {@code SEED} traces one. The exit code is 1 after a violation. */
    public static void main(String[] arguments) {
        if (arguments.length < 1
                || arguments.length > 2
                || !String.join("", arguments).matches("\\d{1,30}")) {
            System.err.println("usage: Seeds FIRST COUNT to run these seeds, or Seeds SEED to trace one");
            System.exit(2);
        }
        long first = Long.parseLong(arguments[0]);
        if (arguments.length == 1) {
            new Simulation(first, null, System.out::println).run();
            return;
        }
        Seeds seeds = run(first, Long.parseLong(arguments[1]), System.out::println);
        System.out.print(seeds);
        System.exit(seeds.violations.isEmpty() ? 0 : 1);
    }

    /** Runs the seeds, or as many as it takes to find twenty violations. */
    static Seeds run(long first, long count, Consumer<String> report) {
        Seeds seeds = new Seeds();
        for (Event event : Event.values()) {
            seeds.runsWith.put(event, 0L);
        }
        for (; seeds.runs < count && seeds.violations.size() < MOST_VIOLATIONS; seeds.runs++) {
            Simulation simulation = new Simulation(first + seeds.runs);
            try {
                simulation.run();
            } catch (Violation violation) {
                seeds.violations.add(violation);
                report.accept(violation.getMessage());
            }
            if ((seeds.runs + 1) % PROGRESS == 0) {
                report.accept("seed " + (first + seeds.runs) + " is done after " + cpuSeconds() + " CPU-s");
            }
            seeds.runsWith.replaceAll((event, runs) -> runs + Long.signum(simulation.count(event)));
        }
        return seeds;
    }

    private static long cpuSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toSeconds();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        runsWith.forEach((event, count) -> text.append(String.format(Locale.ROOT, "%9d runs with %s%n", count, event)));
        return text + (runs + " runs, " + violations.size() + " violations, " + cpuSeconds() + " CPU-s\n");
    }
}
