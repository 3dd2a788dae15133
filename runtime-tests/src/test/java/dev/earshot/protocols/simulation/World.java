package dev.earshot.protocols.simulation;

import dev.earshot.runtime.node.GroupDefinition;
import dev.earshot.runtime.wire.Frame;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** The parts of one run, so that each can reach the others. */
final class World {
    final SeededRandom dice;
    final Scenario scenario;
    final Deployment deployment;
    final int n;
    final GroupDefinition<?> blueprint;
    final VirtualEventQueue agenda = new VirtualEventQueue();
    final Coverage coverage;
    final Transcript transcript;
    final SafetyOracle safety;
    final PeerKnowledgeOracle witnesses;
    final Network network;
    final Operator operator;
    final Clients clients;
    final List<Host> hosts = new ArrayList<>();

    World(long seed, Coverage coverage, Consumer<String> reader) {
        this(new SeededRandom(seed), Scenario::draw, coverage, reader);
    }

    World(SeededRandom dice, Function<SeededRandom, Scenario> drawn, Coverage coverage, Consumer<String> reader) {
        this(dice, drawn.apply(dice), Deployment.USUAL, coverage, reader);
    }

    World(SeededRandom dice, Scenario scenario, Deployment deployment, Coverage coverage, Consumer<String> reader) {
        this.dice = dice;
        this.scenario = scenario;
        this.deployment = deployment;
        this.n = scenario.n();
        this.blueprint = deployment.blueprint(scenario);
        this.coverage = coverage;
        this.transcript = new Transcript(agenda, reader);
        this.safety = new SafetyOracle(this);
        this.witnesses = new PeerKnowledgeOracle(this);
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
