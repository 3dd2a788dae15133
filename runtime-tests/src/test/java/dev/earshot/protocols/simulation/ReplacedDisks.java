package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import dev.earshot.protocols.simulation.Deployment.Trust;
import dev.earshot.protocols.simulation.Violation.Check;
import dev.earshot.runtime.wire.InstanceState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Scattered instances are decided. Then each disk is replaced, amid proposals, reads, crashes and cut links. In the end
 * each member has each result, and the numbers between them can be used.
 */
final class ReplacedDisks {
    private static final int NUMBERS = 400;
    private static final int FREE = 4;

    private final World world;
    private final SeededRandom dice;
    private final Script script;
    private final List<Name> unused = new ArrayList<>();
    private final List<Name> booked = new ArrayList<>();

    static World world(SeededRandom dice, Coverage coverage, Consumer<String> reader) {
        Trust trust =
                dice.oneIn(5) ? dice.among(List.of(Trust.TELLING_IS_FORBIDDEN, Trust.ONE_MAY_LIE)) : Trust.ONE_WORD;
        Algorithm algorithm = trust == Trust.ONE_WORD ? Script.algorithm(dice) : Algorithm.ONE_THIRD_RULE;
        int n = trust == Trust.ONE_MAY_LIE ? 4 : dice.among(2, 3, 3, 3, 3, 4, 5);
        Scenario scenario = Script.scenario(dice, algorithm, n, Scenario.AMPLE, dice.oneIn(4));
        return new World(dice, scenario, new Deployment(dice.oneIn(3), trust), coverage, reader);
    }

    ReplacedDisks(World world) {
        this.world = world;
        this.dice = world.dice.fork();
        this.script = new Script(world);
        for (int i = 0; i < NUMBERS * world.scenario.groups(); i++) {
            unused.add(new Name(i / NUMBERS, 1 + (i % NUMBERS)));
        }
    }

    void play() {
        world.hosts.forEach(world.operator::start);
        script.awaitReady();
        // three groups with 30 each have more runs than a hello, and each retains all its results
        book(world.scenario.groups() * (dice.oneIn(6) ? 30 : 3));
        List<Host> order = new ArrayList<>(world.hosts);
        Collections.shuffle(order, new Random(dice.below(Integer.MAX_VALUE)));
        for (Host host : order) {
            replaceDisk(host);
        }
        world.operator.restart(dice.among(world.hosts));
        script.heal();
        checkResults();
        script.decide(take(FREE), world.hosts);
        checkNeighbours();
    }

    private List<Name> take(int count) {
        List<Name> names = new ArrayList<>();
        while (names.size() < count) {
            names.add(unused.remove(dice.below(unused.size())));
        }
        return names;
    }

    /** Sometimes one member gets no proposal, so that later a single peer has the result. */
    private void book(int count) {
        List<Host> members = new ArrayList<>(world.hosts);
        if (world.deployment.trust() == Trust.ONE_WORD
                && world.scenario.algorithm().toleratesACrash(world.n)
                && dice.oneIn(2)) {
            members.remove(dice.below(world.n));
        }
        booked.addAll(take(count));
        script.decide(booked, members);
    }

    private void replaceDisk(Host host) {
        disturb();
        script.awaitReady();
        if (!world.operator.loseJournal(host)) {
            throw new IllegalStateException("all are ready, and p" + host.index + " may not lose its journal");
        }
        for (int left = dice.below(4); left > 0; left--) {
            disturb();
        }
        // the admission and the learning take a few delays, and a fault is to hit them midway
        script.await("p" + host.index + " starts", host::isUp);
        if (dice.oneIn(3)) {
            script.await("its admission", () -> host.isUp() && host.status().admitted());
            List<Host> silent = dice.oneIn(3) ? world.hosts : List.of(dice.among(world.hosts));
            silent.forEach(peer -> world.network.cut(peer.index, host.index, world.agenda.now() + 7 * SECOND));
            script.pass(2 * SECOND);
            world.clients.read(host, dice.among(booked), state -> {});
        } else {
            script.pass(dice.spread(world.scenario.latency(), 40 * world.scenario.latency()));
            disturb();
        }
        script.awaitReady();
    }

    private void disturb() {
        Host host = dice.among(world.hosts);
        switch (dice.below(6)) {
            case 0 -> world.operator.crash(host);
            case 1 -> world.network.cut(host.index, dice.below(world.n), world.agenda.now() + 3 * SECOND);
            case 2 -> proposeToAll(take(1).get(0));
            case 3 -> proposeToAll(dice.among(booked));
            case 4 -> world.clients.read(host, dice.among(booked), state -> {});
            default -> script.pass(dice.spread(MILLISECOND, SECOND));
        }
    }

    private void proposeToAll(Name name) {
        world.hosts.forEach(host -> world.clients.propose(host, name, reply -> {}));
    }

    /** Each member reads each result that it is owed. A rival proposal must not change any. */
    private void checkResults() {
        List<InstanceState> read = new ArrayList<>();
        for (Name name : booked) {
            for (Host host : world.hosts) {
                world.clients.read(host, name, state -> {
                    read.add(state);
                    if (state.result() == null && world.safety.isLearnable(name)) {
                        world.safety.fail(Check.RETENTION, "p" + host.index + " reads " + state + " for " + name);
                    }
                });
            }
        }
        script.await("all reads", () -> read.size() == booked.size() * world.n);
        booked.forEach(this::proposeToAll);
        script.pass(SECOND);
    }

    /** The number of a decided instance is free in the other groups, and so is the next number. */
    private void checkNeighbours() {
        Name used = booked.get(0);
        List<Name> neighbours = List.of(
                new Name((used.group() + 1) % world.scenario.groups(), used.number()),
                new Name(used.group(), used.number() + 1));
        script.decide(neighbours.stream().filter(unused::remove).toList(), world.hosts);
    }
}
