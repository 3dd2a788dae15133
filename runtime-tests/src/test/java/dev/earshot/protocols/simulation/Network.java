package dev.earshot.protocols.simulation;

import static dev.earshot.protocols.simulation.VirtualEventQueue.MILLISECOND;
import static dev.earshot.protocols.simulation.VirtualEventQueue.SECOND;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.runtime.wire.Frame;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongBiFunction;

/** Carries the bytes of frames. It may lose, repeat, delay and reorder them, and never alters or misdirects one. */
final class Network {
    /**
     * A frame on its way.
     *
     * @param start which start of the sender made it
     * @param version how many writes the sender's disk had acknowledged by then
     */
    @SuppressWarnings("ArrayRecordComponent") // packets are never compared
    record Packet(int from, int to, byte[] bytes, List<Frame.Messages> messages, int start, int version) {}

    private final World world;
    private final SeededRandom dice;
    /** These are by link: sender * n + receiver. */
    private final long[] cutUntil;

    private final long[] lastArrival;

    /** Null while delays are random. */
    private ToLongBiFunction<Integer, Integer> fixed;

    // chances in percent
    private int loss;
    private int duplication;
    private int reordering;
    private int longDelay;

    Network(World world) {
        this.world = world;
        this.dice = world.dice.fork();
        this.cutUntil = new long[world.n * world.n];
        this.lastArrival = new long[world.n * world.n];
        this.loss = chance(Fault.LOSS, 2, 10, 30);
        this.duplication = chance(Fault.DUPLICATION, 2, 10, 20);
        this.reordering = chance(Fault.REORDERING, 5, 20, 50);
        this.longDelay = chance(Fault.LONG_DELAY, 1, 5, 15);
    }

    private int chance(Fault fault, int... percent) {
        return world.scenario.faults().contains(fault) ? dice.among(percent) : 0;
    }

    /** From now on each link has a delay of its own, which does not vary. */
    void fix(ToLongBiFunction<Integer, Integer> delays) {
        fixed = delays;
    }

    void cut(int from, int to, long until) {
        cutUntil[from * world.n + to] = Math.max(until, cutUntil[from * world.n + to]);
    }

    /** Frames that are on their way keep their delays. */
    void heal() {
        Arrays.fill(cutUntil, 0);
        loss = 0;
        duplication = 0;
        reordering = 0;
        longDelay = 0;
    }

    void send(Packet packet, long departure) {
        world.count(Path.FRAME);
        world.transcript.digest(packet.bytes());
        if (departure < cutUntil[link(packet)]) {
            world.count(Path.FRAME_CUT_OFF);
            report(packet, "is cut off");
        } else if (happens(Fault.LOSS, loss)) {
            report(packet, "is lost");
        } else {
            carry(packet, departure);
            if (happens(Fault.DUPLICATION, duplication)) {
                carry(packet, departure);
            }
        }
    }

    private void carry(Packet packet, long departure) {
        long latency = world.scenario.latency();
        long arrival = departure
                + (fixed == null ? dice.between(latency, 2 * latency) : fixed.applyAsLong(packet.from(), packet.to()));
        if (happens(Fault.LONG_DELAY, longDelay)) {
            arrival += dice.spread(50 * MILLISECOND, 5 * SECOND);
        } else if (happens(Fault.REORDERING, reordering)) {
            arrival += dice.spread(latency, 16 * latency);
        } else {
            arrival = Math.max(arrival, lastArrival[link(packet)]);
            lastArrival[link(packet)] = arrival;
        }
        long due = arrival;
        world.transcript.say(() -> describe(packet, "takes " + Transcript.duration(due - world.agenda.now())));
        world.agenda.at(due, () -> deliver(packet));
    }

    private void deliver(Packet packet) {
        if (packet.start() != world.hosts.get(packet.from()).starts()) {
            world.count(Path.FRAME_OF_EARLIER_START);
        }
        world.hosts.get(packet.to()).arrived(packet);
    }

    private boolean happens(Fault fault, int chance) {
        boolean happens = dice.percent(chance);
        if (happens) {
            world.coverage.count(fault);
        }
        return happens;
    }

    private int link(Packet packet) {
        return packet.from() * world.n + packet.to();
    }

    private void report(Packet packet, String fate) {
        world.transcript.say(() -> describe(packet, fate));
    }

    private String describe(Packet packet, String fate) {
        return "p" + packet.from() + " -> p" + packet.to() + " " + fate + ": "
                + BatchEntryReader.show(world.decode(packet.bytes()));
    }
}
