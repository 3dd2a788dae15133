package dev.earshot.protocols.simulation;

import dev.earshot.protocols.simulation.Violation.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The switches of the planted bugs, and the search for a seed that shows one. It runs within {@link PlantedBugLoader}. */
public final class PlantedBugSearch {
    static final int NO_ASSERTIONS = 63;

    private static final int MOST_RUNS = 1000;

    private static long switches;

    private PlantedBugSearch() {}

    public static boolean isOn(int number) {
        return ((switches >> number) & 1) == 1;
    }

    /**
     * The first seed that fails the check with the bug and passes without it. Only likely seeds are tried.
     *
     * @param check INVARIANT for the member's own assertions, which are off otherwise
     */
    public static Optional<String> catches(String plant, String check) {
        PlantedMemberBug bug = PlantedMemberBug.valueOf(plant);
        Check wanted = Check.valueOf(check);
        long others = wanted == Check.INVARIANT ? 0 : 1L << NO_ASSERTIONS;
        return bug.likelySeeds()
                .limit(MOST_RUNS)
                .mapToObj(seed -> run(bug.story, seed, wanted, others | (1L << bug.ordinal()))
                        .filter(violation -> violation.check == wanted
                                && run(bug.story, seed, wanted, others).isEmpty())
                        .map(violation -> "seed " + seed + " violates " + violation.getMessage()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Violation> run(Story story, long seed, Check check, long on) {
        switches = on;
        World world = story.world(seed, new Coverage(), null);
        world.safety.checkOnly(check);
        return Simulation.run(story, world, seed);
    }

    /** The transcript of a seed with all switches off. */
    public static List<String> transcript(long seed) {
        switches = 0;
        List<String> lines = new ArrayList<>();
        Simulation.run(seed, new Coverage(), lines::add);
        return lines;
    }
}
