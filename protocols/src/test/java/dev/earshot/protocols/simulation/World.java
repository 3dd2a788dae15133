package dev.earshot.protocols.simulation;

import dev.earshot.runtime.node.Blueprint;
import dev.earshot.runtime.wire.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The parts of one run, so that each can reach the others. */
final class World {
    final Dice dice;
    final Scenario scenario;
    final int n;
    final Blueprint<?> blueprint;
    final Agenda agenda = new Agenda();
    final Coverage coverage;
    final Transcript transcript;
    final Safety safety;
    final Witnesses witnesses;
    final Network network;
    final Operator operator;
    final Clients clients;
    final List<Host> hosts = new ArrayList<>();

    World(long seed, Coverage coverage, Consumer<String> reader) {
        this(new Dice(seed), Scenario::draw, coverage, reader);
    }

    World(Dice dice, Function<Dice, Scenario> drawn, Coverage coverage, Consumer<String> reader) {
        this.dice = dice;
        this.scenario = drawn.apply(dice);
        this.n = scenario.n();
        this.blueprint = scenario.algorithm().blueprint(n, scenario.groups(), scenario.values());
        this.coverage = coverage;
        this.transcript = new Transcript(agenda, reader);
        this.safety = new Safety(this);
        this.witnesses = new Witnesses(this);
        this.network = new Network(this);
        this.operator = new Operator(this);
        this.clients = new Clients(this);
        for (int p = 0; p < n; p++) {
            hosts.add(new Host(this, p));
        }
    }

    Frame decode(byte[] frame) {
        return blueprint.wire().read(frame, (from, token) -> true);
    }

    void count(Coverage.Path path) {
        coverage.count(path);
    }
}
