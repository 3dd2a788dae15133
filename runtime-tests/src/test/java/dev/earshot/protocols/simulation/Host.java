package dev.earshot.protocols.simulation;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.protocols.simulation.Network.Packet;
import dev.earshot.protocols.simulation.Violation.Check;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.node.NodeMachine;
import dev.earshot.runtime.node.NodePorts;
import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The computer of one member. It runs the turns of a {@link NodeMachine}, as the thread of a deployed member does. */
final class Host implements NodePorts {
    private static final long NEVER = Long.MAX_VALUE;

    private record Request(Frame.Input input, Consumer<Reply> asker) {}

    final int index;
    final SimulatedDisk disk;

    private final World world;
    private final List<Request> requests = new ArrayList<>();
    private final List<Consumer<NodeMachine<?>>> reads = new ArrayList<>();
    private final List<Packet> unread = new ArrayList<>();
    private final Runnable wake = this::wake;
    /** Null while the member is down. */
    private NodeMachine<?> machine;
    /** As of its last turn; null while it is down. */
    private MemberStatus status;

    private boolean upgraded;
    private boolean isCompared;
    private int starts;
    private int version;
    /** In this turn. */
    private int outcomes;
    /** Virtual time as far as the member has come; a sync moves it ahead of the agenda. */
    private long clock;
    /** The zero of the member's clock differs in each start, as that of System.nanoTime does. */
    private long origin;

    private long pausedUntil;
    private long nextTurn = NEVER;
    private long statusTime;

    Host(World world, int index) {
        this.world = world;
        this.index = index;
        this.upgraded = !world.scenario.upgrading();
        this.disk = new SimulatedDisk(world, this::written);
    }

    boolean isUp() {
        return machine != null;
    }

    int starts() {
        return starts;
    }

    /** How many writes the disk has acknowledged, over all journals. */
    int version() {
        return version;
    }

    MemberStatus status() {
        return status;
    }

    /** Whether it is admitted, and has heard from all others since this time. */
    boolean isLinkedSince(long time) {
        if (status == null || !status.admitted()) {
            return false;
        }
        for (int q = 0; q < world.n; q++) {
            long silence = q == index ? 0 : status.peers().get(q).silentMillis();
            if (silence < 0 || statusTime - silence * VirtualEventQueue.MILLISECOND < time) {
                return false;
            }
        }
        return true;
    }

    void start(boolean first) {
        Scenario scenario = world.scenario;
        if (!upgraded && world.dice.oneIn(3)) {
            upgraded = true;
            world.count(Path.UPGRADE);
            say("has the default rules from now on");
        }
        NodeSettings settings = new NodeSettings(
                index,
                Founding.of(first, !scenario.journals()),
                upgraded ? scenario.policy() : RuleSet.RELEASE_0_8.over(scenario.policy()),
                scenario.mostInstances(),
                world.deployment.keepsAll() ? ResultStore.ALL : Scenario.RESULTS,
                scenario.intakeBytes(),
                scenario.fileBytes(),
                scenario.joining() ? world.clients::joiningInput : null,
                world.deployment.sharing());
        starts++;
        origin = world.dice.between(-(1L << 60), 1L << 60);
        clock = Math.max(clock, world.agenda.now());
        pausedUntil = 0;
        world.count(first ? Path.FIRST_START : Path.START);
        say(first ? "starts with --first-start" : "starts");
        guarded(() -> {
            machine = new NodeMachine<>(
                    world.blueprint, settings, scenario.journals() ? disk : null, world.dice.split(), this, null);
            machine.start();
            isCompared = false;
            turn();
        });
    }

    /** Nothing but the disk is left. */
    void kill() {
        machine = null;
        status = null;
        nextTurn = NEVER;
        requests.clear();
        reads.clear();
        unread.clear();
        world.witnesses.stopped(index);
    }

    void pauseUntil(long time) {
        pausedUntil = time;
        nextTurn = NEVER;
        turnAt(time);
    }

    void arrived(Packet packet) {
        if (machine != null) {
            unread.add(packet);
            if (machine.arrived(packet.bytes())) {
                turnAt(world.agenda.now());
            }
        }
    }

    /** A member that is down does not get it. */
    void request(Frame.Input input, Consumer<Reply> asker) {
        if (machine != null) {
            requests.add(new Request(input, asker));
            turnAt(world.agenda.now());
        }
    }

    /** A member that is down does not get it. */
    void read(Name name, Consumer<InstanceState> reader) {
        if (machine != null) {
            reads.add(it -> it.read(name.group(), name.number(), reader));
            turnAt(world.agenda.now());
        }
    }

    void giveUp(int group, long last) {
        reads.add(it -> it.giveUp(group, last, () -> {}));
        turnAt(world.agenda.now());
    }

    private void turnAt(long time) {
        long due = Math.max(Math.max(time, world.agenda.now()), Math.max(clock, pausedUntil));
        if (due < nextTurn) {
            nextTurn = due;
            world.agenda.at(due, wake);
        }
    }

    private void wake() {
        if (machine != null && world.agenda.now() == nextTurn) {
            clock = nextTurn;
            guarded(this::turn);
        }
    }

    private void turn() {
        world.count(Path.TURN);
        nextTurn = NEVER;
        int versionBefore = version;
        outcomes = 0;
        machine.begin();
        for (Request request : requests) {
            machine.request(request.input(), reply -> replied(request, reply));
        }
        requests.clear();
        reads.forEach(read -> read.accept(machine));
        reads.clear();
        long next = machine.finish() - origin;
        MemberStatus before = status;
        status = machine.status();
        statusTime = clock;
        if (before != null && status.dropped() + status.refused() > before.dropped() + before.refused()) {
            world.count(Path.FRAME_DROPPED_BY_MEMBER);
        } else if (status.admitted() && !world.operator.isStale(index)) {
            world.witnesses.took(index, unread);
            if (version > versionBefore) {
                world.witnesses.synced(index);
            }
        }
        unread.clear();
        world.safety.turned(index, status, outcomes, machine.held());
        world.operator.turned(this);
        if (!isCompared && status.admitted()) {
            // a copy reports the results of its live instances only once it is confirmed
            isCompared = true;
            world.safety.restarted(index, machine.results(), status);
        }
        turnAt(next);
    }

    private void replied(Request request, Reply reply) {
        if (reply.isUnanswered()) {
            if (!machine.isBarred(reply.group(), reply.instance())) {
                world.safety.fail(Check.REPLIES, "p" + index + " is not barred, and replies " + reply);
            }
        } else if (reply.kind() == Reply.Kind.BUSY) {
            world.safety.busy(index, machine.status());
        }
        request.asker().accept(reply);
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (SimulatedDisk.PowerCut cut) {
            say("loses its power during a write");
            interrupt();
            world.operator.crashed(this);
        } catch (RefusedException refusal) {
            boolean opened = machine != null;
            say("stops: " + refusal.getMessage());
            interrupt();
            world.operator.refused(this, refusal, opened);
        } catch (RuntimeException failure) {
            kill();
            if (!world.safety.isSuspended()) {
                throw new Violation(Check.INVARIANT, "p" + index + " throws " + failure, failure);
            }
            world.operator.crashed(this);
        }
    }

    /** What the turn has done may be durable, although nothing of it has left. */
    private void interrupt() {
        if (machine != null) {
            world.safety.held(machine.status().undecided());
        }
        kill();
    }

    private void written() {
        world.count(Path.SYNC);
        version++;
        clock += world.scenario.syncNanos();
        world.transcript.say(() -> "p" + index + " syncs write " + version);
        world.operator.written(this);
    }

    void say(String what) {
        world.transcript.say(() -> "p" + index + " " + what);
    }

    @Override
    public long now() {
        return origin + clock;
    }

    @Override
    public void send(int to, byte[] bytes) {
        Packet packet = new Packet(index, to, bytes, messagesOf(bytes), starts, version);
        world.network.send(packet, clock);
        world.safety.sent(packet);
    }

    private List<Frame.Messages> messagesOf(byte[] bytes) {
        List<Frame.Messages> all = new ArrayList<>(1);
        if (!BatchEntryReader.isHello(bytes)) {
            for (Frame.Part part : world.decode(bytes).parts()) {
                if (part instanceof Frame.Messages messages) {
                    all.add(messages);
                }
            }
        }
        return all;
    }

    @Override
    public void notice(String line) {
        world.transcript.say(() -> "notice: " + line);
        if (line.contains("waits for its operator")) {
            world.operator.asked(this, line);
        }
    }

    @Override
    public void outcome(Reply reply, long nanos) {
        outcomes++;
        world.safety.outcome(index, reply);
        if (reply.kind() == Reply.Kind.LEARNED) {
            world.count(Path.LEARNED_RESULT);
        }
    }
}
