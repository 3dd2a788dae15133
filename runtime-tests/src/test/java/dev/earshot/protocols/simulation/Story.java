package dev.earshot.protocols.simulation;

import java.util.function.Consumer;

/** A kind of run. A seed draws its group and its faults. */
enum Story {
    /** Proposals, reads and all faults in a random order. */
    MIXED,
    /** Each disk is replaced in turn, as soon as all members are ready. */
    REPLACED_DISKS,
    /** Members are full of proposals that too few others have. */
    LONE_PROPOSALS,
    /** Disks are replaced in a group that has more results than it retains. */
    EVICTED_RESULTS,
    /** A group keeps all results through power cuts, and then meets an accident that only its operator can resolve. */
    KEPT_RESULTS;

    /** @param reader gets the transcript; null for none */
    World world(long seed, Coverage coverage, Consumer<String> reader) {
        SeededRandom dice = new SeededRandom(seed);
        return switch (this) {
            case MIXED -> new World(seed, coverage, reader);
            case REPLACED_DISKS -> ReplacedDisks.world(dice, coverage, reader);
            case LONE_PROPOSALS -> LoneProposals.world(dice, coverage, reader);
            case EVICTED_RESULTS -> EvictedResults.world(dice, coverage, reader);
            case KEPT_RESULTS -> KeptResults.world(dice, coverage, reader);
        };
    }

    /** @throws Violation if a check fails */
    void play(World world) {
        switch (this) {
            case MIXED -> playMixed(world);
            case REPLACED_DISKS -> new ReplacedDisks(world).play();
            case LONE_PROPOSALS -> new LoneProposals(world).play();
            case EVICTED_RESULTS -> new EvictedResults(world).play();
            case KEPT_RESULTS -> new KeptResults(world).play();
        }
    }

    private static void playMixed(World world) {
        Nemesis nemesis = new Nemesis(world);
        nemesis.begin();
        while (!nemesis.isOver() && !world.operator.isFinished()) {
            world.agenda.step(Long.MAX_VALUE);
        }
        if (!world.operator.isFinished()) {
            new ProgressOracle(world).check();
        }
        if (!world.operator.isFinished() && world.scenario.journals()) {
            // a start shows what the journal holds, and so puts the results of the whole run to the test
            world.operator.restart(world.dice.among(world.hosts));
        }
    }
}
