package dev.earshot.log.simulation;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.transit.InFlightMessages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The network between the machines. It keeps frames in order and loses none, unless a fault says otherwise. */
final class Links {
    private final World world;
    private final boolean[][] cut;
    private final long[][] lastArrival;
    private final List<Runnable> held = new ArrayList<>();
    private final Set<Fault> noise = EnumSet.noneOf(Fault.class);
    private final int odds;
    /** Whether a cut link delivers its frames when it is mended, as TCP does after a short outage. */
    private final boolean holds;

    /** The time that a byte takes on each link, and the bytes of commands since that is limited. */
    long nanosPerByte;

    long carried;

    /** The same for the links to each machine. */
    final long[] nanosPerByteTo;

    /** What each link adds to the usual time of a frame. */
    final long[][] delays;

    private long lastPacket;
    private String lastSender = "";
    private List<LogPacket> lastPackets = List.of();

    Links(World world) {
        this.world = world;
        int n = world.machines.size();
        cut = new boolean[n][n];
        lastArrival = new long[n][n];
        delays = new long[n][n];
        nanosPerByteTo = new long[n];
        odds = world.anyOf(List.of(4, 10, 10, 40));
        holds = world.oneIn(3);
    }

    void beginNoise() {
        noise.addAll(world.scenario.faults());
    }

    void endNoise() {
        noise.clear();
    }

    void cut(Machine from, Machine to) {
        world.trace("", () -> "cut " + from + " -> " + to);
        cut[from.number][to.number] = true;
    }

    void mend() {
        world.trace("", () -> "all links work");
        for (boolean[] row : cut) {
            Arrays.fill(row, false);
        }
        List<Runnable> late = List.copyOf(held);
        held.clear();
        late.forEach(Runnable::run);
    }

    /** The time until all frames that are under way to this machine have arrived. */
    long backlogTo(Machine to) {
        long last = Arrays.stream(lastArrival)
                .mapToLong(row -> row[to.number])
                .max()
                .orElse(0);
        return Math.max(0, last - world.time.now());
    }

    /** The time since the last packet between two members of its log. */
    long silence() {
        return world.time.now() - lastPacket;
    }

    String lastWords() {
        return lastSender + ": " + PacketFormatter.of(lastPackets);
    }

    void send(Machine from, Machine to, LogFrame frame) {
        if (!frame.packets().isEmpty()) {
            inspect(from, to, frame);
        }
        if (cut[from.number][to.number]) {
            world.count(Event.FRAME_CUT_OFF);
            if (holds) {
                held.add(() -> carry(from, to, frame));
            }
        } else if (strikes(Fault.LOSS)) {
            world.count(Event.FRAME_LOST);
        } else {
            carry(from, to, frame);
            if (strikes(Fault.DUPLICATION)) {
                world.count(Event.FRAME_DUPLICATED);
                world.time.after(world.between(Scenario.MILLI, 2 * Scenario.TIMEOUT), () -> to.receive(from, frame));
            }
        }
    }

    private void carry(Machine from, Machine to, LogFrame frame) {
        long now = world.time.now();
        long delay = world.about(world.scenario.latency()) + delays[from.number][to.number];
        if (strikes(Fault.LONG_DELAY) && world.oneIn(4)) {
            delay += world.between(10 * Scenario.MILLI, 3 * Scenario.TIMEOUT);
        }
        if (!noise.contains(Fault.REORDERING)) {
            delay = Math.max(delay, lastArrival[from.number][to.number] - now);
        } else if (world.oneIn(odds)) {
            delay += world.between(Scenario.MILLI, Scenario.TIMEOUT / 4);
        }
        long pace = Math.max(nanosPerByte, nanosPerByteTo[to.number]);
        long bytes = pace == 0
                ? 0
                : frame.packets().stream()
                        .flatMap(it -> it.messages().stream())
                        .mapToLong(Links::bytes)
                        .sum();
        for (long part = 0; part < bytes * pace; part += 50 * Scenario.MILLI) {
            world.time.after(delay + part, () -> to.arriving(from));
        }
        carried += bytes;
        delay += bytes * pace;
        if (now + delay < lastArrival[from.number][to.number]) {
            world.count(Event.FRAME_OVERTAKEN);
        } else {
            lastArrival[from.number][to.number] = now + delay;
        }
        world.time.after(delay, () -> to.receive(from, frame));
    }

    private static long bytes(LogMessage message) {
        if (message instanceof LogMessage.RoundMessage said) {
            return said.payload() instanceof LogBatch batch ? batch.weight() : 0;
        } else if (message instanceof LogMessage.Decided decided) {
            return decided.value().weight();
        } else if (message instanceof LogMessage.Piece piece) {
            return piece.bytes().length;
        }
        return message instanceof LogMessage.Submit submit ? submit.chunk().weight() : 0;
    }

    private boolean strikes(Fault fault) {
        return noise.contains(fault) && world.oneIn(odds);
    }

    private void inspect(Machine from, Machine to, LogFrame frame) {
        world.trace(from.name, () -> "-> " + to + " " + PacketFormatter.of(frame.packets()));
        for (LogPacket packet : frame.packets()) {
            if (InFlightMessages.isEcho(packet)) {
                continue;
            }
            LogOracle ledger = world.ledger(packet.log());
            ledger.founded(from.name, packet.lineage());
            if (!ledger.outsiders.contains(from) && !ledger.outsiders.contains(to)) {
                lastPacket = world.time.now();
                lastSender = from.name;
                lastPackets = frame.packets();
            }
            for (LogMessage message : packet.messages()) {
                if (message instanceof LogMessage.Piece piece && piece.offset() > 0) {
                    world.count(Event.SNAPSHOT_IN_PIECES);
                } else if (message instanceof LogMessage.RoundMessage said && said.round() >= 4) {
                    world.count(Event.LATER_PHASE);
                }
            }
        }
    }
}
