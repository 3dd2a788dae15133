package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Some members are filled with proposals that the others never get. Later ones must be decided at all members. Then the
 * old instances are proposed to all, which must not make a member vote again in one that it has left.
 *
 * <p>In other runs all members have all proposals and cannot decide for a long time. None of those may give way.
 */
final class LoneProposals {
    private final World world;
    private final SeededRandom dice;
    private final Script script;
    private long lastNumber;

    static World world(SeededRandom dice, Coverage coverage, Consumer<String> reader) {
        Scenario scenario =
                Script.scenario(dice, Script.algorithm(dice), dice.among(2, 3, 3, 3, 4, 5), dice.among(1, 2, 4), false);
        return new World(dice, scenario, Deployment.USUAL, coverage, reader);
    }

    LoneProposals(World world) {
        this.world = world;
        this.dice = world.dice.fork();
        this.script = new Script(world);
    }

    void play() {
        world.hosts.forEach(world.operator::start);
        script.awaitReady();
        if (dice.oneIn(4)) {
            outlastAnOutage();
        } else {
            recoverFromLoneProposals();
        }
    }

    private List<Name> next(int count) {
        List<Name> names = new ArrayList<>();
        while (names.size() < count) {
            names.add(new Name(dice.below(world.scenario.groups()), ++lastNumber));
        }
        return names;
    }

    private void propose(List<Name> names, List<Host> members) {
        names.forEach(name -> members.forEach(host -> world.clients.propose(host, name, reply -> {})));
    }

    private void recoverFromLoneProposals() {
        List<Name> lone = new ArrayList<>();
        for (int from = dice.below(world.n); from < world.n; ) {
            int to = from + 1 + dice.below(Math.min(world.n - from, world.n - 1));
            List<Name> names = next(world.scenario.mostInstances());
            propose(names, world.hosts.subList(from, to));
            lone.addAll(names);
            from = to;
        }
        script.pass(dice.spread(100 * MILLISECOND, 15 * SECOND));
        if (dice.oneIn(2)) {
            world.operator.restart(dice.among(world.hosts));
        }
        script.heal();
        // a new instance that only some members have room for would be a lone one too
        script.await(
                "no member is full",
                () -> world.hosts.stream().allMatch(it -> it.status().undecided() < world.scenario.mostInstances()));
        script.decide(next(1), world.hosts);
        world.operator.restart(dice.among(world.hosts));
        propose(lone, world.hosts);
        script.pass(3 * SECOND);
    }

    /** Each link is cut, or all but one member are up. */
    private void outlastAnOutage() {
        long length = dice.between(12 * SECOND, 45 * SECOND);
        boolean allCut = world.scenario.algorithm().toleratesACrash(world.n);
        for (int p = 0; p < world.n; p++) {
            for (int q = 0; q < world.n; q++) {
                if (allCut || p == 0 || q == 0) {
                    world.network.cut(p, q, world.agenda.now() + length);
                }
            }
        }
        world.agenda.after(length, world.network::heal);
        script.decide(next(world.scenario.mostInstances()), world.hosts);
    }
}
