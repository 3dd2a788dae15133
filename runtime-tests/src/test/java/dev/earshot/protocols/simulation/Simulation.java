package dev.earshot.protocols.simulation;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs seeds. With one argument it prints the transcript of that seed. With two, FIRST and COUNT, it runs that range,
 * and prints each violation and the coverage. The exit code is 1 after a violation. The property {@code story} names a
 * {@link Story}.
 */
public final class Simulation {
    private static final int MOST_REPORTED = 20;

    private Simulation() {}

    /** @param reader gets the transcript; null for none */
    static Optional<Violation> run(long seed, Coverage coverage, Consumer<String> reader) {
        return run(Story.MIXED, seed, coverage, reader);
    }

    static Optional<Violation> run(Story story, long seed, Coverage coverage, Consumer<String> reader) {
        return run(story, story.world(seed, coverage, reader), seed);
    }

    static Optional<Violation> run(Story story, World world, long seed) {
        world.transcript.say(() -> "seed " + seed + ": " + world.scenario + ", " + world.deployment);
        try {
            story.play(world);
            world.transcript.end();
            return Optional.empty();
        } catch (Violation violation) {
            world.transcript.say(() -> "VIOLATION of " + violation.getMessage());
            return Optional.of(violation);
        }
    }

    public static void main(String[] args) {
        if (args.length < 1 || args.length > 2 || !String.join("", args).matches("[0-9]{1,18}")) {
            System.err.println("usage: Simulation SEED | Simulation FIRST COUNT");
            System.exit(2);
        }
        long first = Long.parseLong(args[0]);
        System.exit((args.length == 1 ? replay(first) : runRange(first, Long.parseLong(args[1]))) ? 0 : 1);
    }

    private static Story chosenStory() {
        return Story.valueOf(System.getProperty("story", Story.MIXED.name()));
    }

    private static boolean replay(long seed) {
        Optional<Violation> violation = run(chosenStory(), seed, new Coverage(), System.out::println);
        violation.map(Throwable::getCause).ifPresent(cause -> cause.printStackTrace(System.out));
        return violation.isEmpty();
    }

    private static boolean runRange(long first, long count) {
        Coverage coverage = new Coverage();
        long seed = first;
        int failed = 0;
        for (; seed < first + count && failed < MOST_REPORTED; seed++) {
            Optional<Violation> violation = run(chosenStory(), seed, coverage, null);
            if (violation.isPresent()) {
                failed++;
                System.out.println(
                        "seed " + seed + " violates " + violation.get().getMessage());
            }
        }
        coverage.counts().forEach((name, times) -> System.out.printf("%12d  %s%n", times, name));
        System.out.println("the slowest runs took " + coverage.linking + " % of the bound on linking, and "
                + coverage.deciding + " % of that on deciding");
        System.out.println("seeds " + first + " to " + (seed - 1) + ": " + failed + " failed");
        return failed == 0;
    }
}
