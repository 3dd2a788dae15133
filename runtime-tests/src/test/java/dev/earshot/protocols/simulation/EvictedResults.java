package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import dev.earshot.protocols.simulation.Violation.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A group decides more instances than it retains. Then disks are replaced, and each new incarnation decides further
 * instances while it learns, without one of its peers. In the end each member reads the latest results.
 */
final class EvictedResults {
    private static final int REPLACEMENTS = 3;
    private static final int BATCH = 8;

    private final World world;
    private final SeededRandom dice;
    private final Script script;
    private final int group;
    private final List<Name> decided = new ArrayList<>();

    static World world(SeededRandom dice, Coverage coverage, Consumer<String> reader) {
        Algorithm algorithm = dice.among(List.of(Algorithm.LAST_VOTING, Algorithm.PAXOS));
        Scenario scenario = Script.scenario(dice, algorithm, dice.among(3, 3, 3, 4), Scenario.AMPLE, false);
        return new World(dice, scenario, new Deployment(dice.oneIn(4), Deployment.Trust.ONE_WORD), coverage, reader);
    }

    EvictedResults(World world) {
        this.world = world;
        this.dice = world.dice.fork();
        this.script = new Script(world);
        this.group = dice.below(world.scenario.groups());
    }

    void play() {
        world.hosts.forEach(world.operator::start);
        script.awaitReady();
        while (decided.size() <= Scenario.RESULTS) {
            decideBatch(world.hosts);
        }
        for (int i = 0; i < REPLACEMENTS; i++) {
            replaceDisk(dice.among(world.hosts));
            decideBatch(world.hosts);
        }
        script.heal();
        checkLatestResults();
    }

    private void decideBatch(List<Host> members) {
        List<Name> batch = IntStream.rangeClosed(1, BATCH)
                .mapToObj(i -> new Name(group, decided.size() + i))
                .toList();
        decided.addAll(batch);
        script.decide(batch, members);
    }

    private void replaceDisk(Host host) {
        if (!world.operator.loseJournal(host)) {
            throw new IllegalStateException("all are ready, and p" + host.index + " may not lose its journal");
        }
        script.await(
                "the admission of p" + host.index,
                () -> host.isUp() && host.status().admitted());
        Host absent = world.hosts.get((host.index + 1 + dice.below(world.n - 1)) % world.n);
        // the learning waits for this peer's answer
        world.network.cut(absent.index, host.index, world.agenda.now() + dice.between(SECOND, 7 * SECOND));
        world.clients.read(host, dice.among(decided), state -> {});
        decideBatch(world.hosts.stream().filter(it -> it != absent).toList());
        if (dice.oneIn(3)) {
            world.operator.restart(host);
        }
        script.awaitReady();
        if (dice.oneIn(3)) {
            world.operator.restart(host);
            script.awaitReady();
        }
    }

    /** Instances end only roughly in the order of their numbers, so the oldest batch that could be retained is exempt. */
    private void checkLatestResults() {
        List<Name> latest = decided.subList(decided.size() - Scenario.RESULTS + BATCH, decided.size());
        List<Name> answered = new ArrayList<>();
        for (Name name : latest) {
            for (Host host : world.hosts) {
                world.clients.read(host, name, state -> {
                    answered.add(name);
                    if (state.result() == null) {
                        world.safety.fail(
                                Check.EVICTION,
                                "p" + host.index + " reads " + Coverage.name(state.kind()) + " for " + name + " of "
                                        + decided.size());
                    }
                });
            }
        }
        script.await("all reads", () -> answered.size() == latest.size() * world.n);
    }
}
