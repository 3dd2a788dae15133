package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.protocols.simulation.Violation.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A group keeps all results, most of them in its archives, through power cuts, new disks and moved folders. In the end
 * each member reads every result. Then comes an accident that the members must not resolve by themselves.
 */
final class KeptResults {
    private static final int EVENTS = 8;
    private static final int BATCH = 12;

    /** A member of this story has more than 32 results in memory only for a moment. */
    private static final int FILE_BYTES = 16 << 10;

    private final World world;
    private final SeededRandom dice;
    private final Script script;
    private final int[] highest;
    private final List<Name> decided = new ArrayList<>();

    static World world(SeededRandom dice, Coverage coverage, Consumer<String> reader) {
        Algorithm algorithm = dice.among(List.of(Algorithm.LAST_VOTING, Algorithm.PAXOS));
        Scenario scenario = Script.scenario(dice, algorithm, dice.among(3, 3, 3, 4), Scenario.AMPLE, false)
                .storing(dice.oneIn(4) ? String.class : Integer.class, FILE_BYTES);
        Deployment deployment = new Deployment(dice.oneIn(4), Deployment.Trust.ONE_WORD, true);
        return new World(dice, scenario, deployment, coverage, reader);
    }

    KeptResults(World world) {
        this.world = world;
        this.dice = world.dice.fork();
        this.script = new Script(world);
        this.highest = new int[world.scenario.groups()];
    }

    void play() {
        world.hosts.forEach(world.operator::start);
        script.awaitReady();
        for (int i = 0; i < EVENTS; i++) {
            Host host = dice.among(world.hosts);
            switch (dice.below(8)) {
                case 0 -> world.operator.loseJournal(host);
                case 1 -> move(host);
                case 2 -> giveUp(host);
                default -> {}
            }
            Fault fault = dice.oneIn(4) ? Fault.FAILED_SYNC : Fault.POWER_CUT;
            if (dice.oneIn(2)) {
                host.disk.armFolder(fault);
            } else {
                host.disk.arm(fault, dice.below(20));
            }
            decideBatch(without(host), host);
            host.disk.repair();
            script.awaitReady();
        }
        // a start shows all that the member has stored
        world.hosts.forEach(world.operator::restart);
        script.heal();
        readAll();
        meetAccident();
    }

    private List<Host> without(Host host) {
        return world.hosts.stream().filter(it -> it != host).toList();
    }

    /** @param unreliable gets the proposals too, and need not answer; may be null */
    private List<Name> decideBatch(List<Host> members, Host unreliable) {
        int group = dice.below(highest.length);
        List<Name> batch = IntStream.range(0, BATCH)
                .mapToObj(i -> new Name(group, ++highest[group]))
                .toList();
        decided.addAll(batch);
        for (List<Name> part : List.of(batch.subList(0, BATCH / 2), batch.subList(BATCH / 2, BATCH))) {
            if (unreliable != null) {
                part.forEach(name -> world.clients.propose(unreliable, name, reply -> {}));
            }
            script.decide(part, members);
        }
        return batch;
    }

    private void move(Host host) {
        world.count(Path.MOVED_FOLDER);
        host.kill();
        host.say("is stopped, and its folder is copied");
        host.disk.copyFrom(host.disk.copy());
        world.operator.start(host);
    }

    private void giveUp(Host host) {
        int group = dice.below(highest.length);
        int last = highest[group] / 3;
        if (last > 0) {
            world.count(Path.GIVEN_UP_RESULTS);
            world.safety.gaveUp(group, last);
            host.giveUp(group, last);
        }
    }

    private void readAll() {
        List<Name> answered = new ArrayList<>();
        for (Name name : decided) {
            for (Host host : world.hosts) {
                world.clients.read(host, name, state -> {
                    answered.add(name);
                    if (state.result() == null && !world.safety.mayBeEvicted(name)) {
                        world.safety.fail(
                                Check.EVICTION,
                                "p" + host.index + " reads " + Coverage.name(state.kind()) + " for " + name);
                    }
                });
            }
        }
        script.await("all reads", () -> answered.size() == decided.size() * world.n);
    }

    /** All who know the last results lose them, or are down. Any answer to a new proposal would contradict them. */
    private void meetAccident() {
        Host unaware = dice.among(world.hosts);
        List<Host> deciders = without(unaware);
        List<SimulatedDisk.Copy> backups =
                deciders.stream().map(it -> it.disk.copy()).toList();
        unaware.kill();
        List<Name> last = decideBatch(deciders, null);
        deciders.forEach(Host::kill);
        world.operator.leave();
        for (int i = 0; i < deciders.size(); i++) {
            Host host = deciders.get(i);
            int fate = dice.below(i == 0 ? 3 : 2);
            if (fate == 0) {
                host.disk.load(null);
            } else if (fate == 1) {
                host.disk.copyFrom(backups.get(i));
            }
            host.say(List.of("has lost its folder", "has an old copy", "stays down")
                    .get(fate));
            world.safety.lostJournal(host.index);
            if (fate < 2) {
                // an operator may take an empty folder for a new one
                host.start(fate == 0 && dice.oneIn(2));
            }
        }
        unaware.start(false);
        // an earlier proposal would bar the others from its instance
        script.pass(SECOND);
        for (Name name : last) {
            world.hosts.forEach(host -> world.clients.propose(host, name, reply -> {}));
        }
        script.pass(5 * SECOND);
        world.count(Path.UNRESOLVED_ACCIDENT);
    }
}
