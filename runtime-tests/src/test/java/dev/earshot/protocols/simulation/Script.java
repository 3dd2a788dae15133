package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MICROSECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import dev.earshot.protocols.simulation.Violation.Check;
import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** The steps of a story that waits for each step to end. */
final class Script {
    /** No step takes longer, in spite of lost frames. */
    private static final long BOUND = 300 * SECOND;

    private static final List<Algorithm> ALGORITHMS = List.of(
            Algorithm.LAST_VOTING,
            Algorithm.LAST_VOTING,
            Algorithm.PAXOS,
            Algorithm.ONE_THIRD_RULE,
            Algorithm.CHANDRA_TOUEG);

    private final World world;

    Script(World world) {
        this.world = world;
    }

    static Algorithm algorithm(SeededRandom dice) {
        return dice.among(ALGORITHMS);
    }

    /** A group with journals, whose frames may be lost, repeated and overtaken. */
    static Scenario scenario(SeededRandom dice, Algorithm algorithm, int n, int most, boolean upgrading) {
        return new Scenario(
                algorithm,
                n,
                dice.among(1, 2, 3),
                Integer.class,
                RoundPolicy.of(Policies.timeout(Policies.defaultTimeout())),
                most,
                NodeSettings.INTAKE,
                48 << 10,
                true,
                false,
                false,
                upgrading,
                dice.spread(50 * MICROSECOND, 3 * MILLISECOND),
                dice.spread(50 * MICROSECOND, 3 * MILLISECOND),
                0,
                Stream.of(Fault.LOSS, Fault.DUPLICATION, Fault.REORDERING, Fault.LONG_DELAY)
                        .filter(it -> dice.oneIn(3))
                        .toList());
    }

    void await(String what, BooleanSupplier condition) {
        long limit = world.agenda.now() + BOUND;
        while (!condition.getAsBoolean()) {
            if (!world.agenda.step(limit)) {
                throw new Violation(Check.PROGRESS, "in vain for " + Transcript.duration(BOUND) + ": " + what);
            }
        }
    }

    void pass(long nanos) {
        long until = world.agenda.now() + nanos;
        world.agenda.at(until, () -> {});
        await("time passes", () -> world.agenda.now() >= until);
    }

    void awaitReady() {
        await(
                "all are ready",
                () -> world.hosts.stream()
                        .allMatch(it -> it.isUp() && it.status().isReady()));
    }

    /** Ends the faults of the network, and waits until no member suspects another. */
    void heal() {
        world.network.heal();
        awaitReady();
        pass(2 * SECOND);
    }

    /** Proposes each instance at each of the members, again after BUSY, and demands all results. */
    void decide(List<Name> names, List<Host> members) {
        List<Reply> replies = new ArrayList<>();
        names.forEach(name -> members.forEach(host -> propose(host, name, replies)));
        await("results for " + names, () -> replies.size() == names.size() * members.size());
        replies.stream().filter(it -> !it.isResult()).findFirst().ifPresent(reply -> {
            throw new Violation(Check.PROGRESS, "a proposal gets " + reply);
        });
    }

    private void propose(Host host, Name name, List<Reply> replies) {
        world.clients.propose(host, name, reply -> {
            if (reply.kind() == Reply.Kind.BUSY) {
                world.agenda.after(SECOND, () -> propose(host, name, replies));
            } else {
                replies.add(reply);
            }
        });
    }
}
