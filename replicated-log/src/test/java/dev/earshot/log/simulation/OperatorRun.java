package dev.earshot.log.simulation;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.MembershipChange.Kind;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.store.LogStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An operator gives any commands at any moments, while one follower is far behind on a slow link and another may be down.
 * The commands, and the requests at the other members, have to end within the manual's bound. The same holds in a
 * new group after a {@link Disaster}, while its members join.
 */
final class OperatorRun {
    private static final long TIMEOUT = Scenario.TIMEOUT;
    private static final int WRITES = 40;
    private static final int WRITE_BYTES = 5000;

    /** The laggard needs so many timeouts for what it has missed. */
    private static final int BACKLOG = 16;

    private static final List<Kind> KINDS = List.of(Kind.LEAD, Kind.LEAD, Kind.REMOVE, Kind.LEARNER, Kind.VOTER);

    private final World world;
    private final Operator operator;
    private final List<Machine> sound = new ArrayList<>();
    private final StringBuilder story = new StringBuilder("a run with");
    private final SteadyLoad load;
    private final long bound;
    private int unanswered;

    OperatorRun(long seed, @Nullable Consumer<String> trace) {
        this(new World(seed, OperatorRun::scenario, null, trace));
    }

    private OperatorRun(World world) {
        this.world = world;
        operator = world.operators.get(0);
        load = new SteadyLoad(world, sound, story);
        bound = SteadyLoad.recovering(3 * world.scenario.latency() + 3 * world.scenario.syncTime() / 2);
    }

    private static Scenario scenario(SplittableRandom random) {
        return scenario(random, random.nextBoolean() ? WRITES * WRITE_BYTES : 0);
    }

    /** With ballast in its snapshots, the log is trimmed. */
    private static Scenario scenario(SplittableRandom random, int ballast) {
        boolean isTrimmed = ballast > 0;
        return new Scenario(
                false,
                Scenario.Plot.SWARM,
                Algorithm.SLOT_PAXOS,
                random.nextInt(3, 6),
                1,
                1,
                true,
                Set.of(),
                new HostSettings(TIMEOUT, 1000 * TIMEOUT, 0.01, isTrimmed ? 1 << 13 : 1 << 22),
                0,
                Scenario.MILLI * (random.nextInt(3) == 0 ? 100 : 1),
                Scenario.MILLI * (random.nextInt(3) == 0 ? 100 : 1),
                0,
                ballast);
    }

    /** @throws Violation if a check fails */
    void run() {
        start();
        Machine laggard = leaveBehind();
        load.begin();
        scheduleCommands(laggard);
        finish(laggard);
    }

    /**
     * Queues transfers to the laggard, which are put off, and between them changes of this kind that move the leadership.
     *
     * @throws Violation if a check fails
     */
    void runWithQueuedChanges(Kind moving) {
        start();
        Machine laggard = leaveBehind();
        load.begin();
        world.run(TIMEOUT);
        for (int i = 0; i < 12; i++) {
            Machine other = moving == Kind.LEAD ? world.anyOf(sound) : operator.leader();
            command(world.anyOf(sound), false, i % 2 == 0 ? Kind.LEAD : moving, i % 2 == 0 ? laggard : other);
            unanswered++;
            world.run(TIMEOUT / 20);
        }
        finish(laggard);
    }

    /**
     * Lets a member with a new disk fetch a snapshot of three pieces, each of which takes five timeouts.
     *
     * @throws Violation if it needs the time of a fourth piece
     */
    static void runWithLargeSnapshot(long seed) {
        World world = new World(seed, random -> scenario(random, 3 * LogLimits.PIECE - WRITE_BYTES), null, null);
        OperatorRun run = new OperatorRun(world);
        run.start();
        for (int i = 0; i < WRITES; i++) {
            run.write(run.operator.leader());
            world.run(TIMEOUT / 4);
        }
        Machine emptied = run.sound.get(run.sound.get(0).equals(run.operator.leader()) ? 1 : 0);
        world.links.nanosPerByteTo[emptied.number] = 5 * TIMEOUT / LogLimits.PIECE;
        emptied.replaceDisk();
        emptied.start();
        run.require(
                world.runUntil(
                        () -> emptied.member().replica(run.operator.ledger).applied() > 0, 19 * TIMEOUT),
                "a snapshot does not arrive");
    }

    /**
     * Ends the group in the middle of such a run, and goes on with one that is restored or recovered from it.
     *
     * @throws Violation if a check fails
     */
    void runWithDisaster() {
        start();
        Machine laggard = leaveBehind();
        load.begin();
        scheduleCommands(laggard);
        world.run(world.between(TIMEOUT / 10, BACKLOG * TIMEOUT / 2));
        boolean restores = world.oneIn(2);
        Disaster disaster = new Disaster(world);
        Disaster.Remains remains;
        try {
            remains = restores
                    ? disaster.restore(world.anyOf(sound).member(), load.acknowledged, bound)
                    : disaster.recover(world.oneIn(3) ? laggard : world.anyOf(sound));
        } catch (IOException e) {
            throw new Violation(world.seed, Check.NO_FAILURE, e + " in " + story, e);
        }
        String how = (restores ? "restored at " : "recovered from ") + remains.member();
        world.trace("", () -> "the log is " + how);
        OperatorRun next = new OperatorRun(world.successor(world.between(TIMEOUT, 100_000 * TIMEOUT)));
        next.story.append(" a log that was ").append(how);
        next.resume(remains);
    }

    /** The others start at any moment with empty folders, one of them on a slow link. */
    private void resume(Disaster.Remains remains) {
        List<Machine> founders = world.machines.subList(0, world.scenario.founders());
        Machine first = world.machine(remains.member());
        first.insertDisk(remains.folder());
        for (Machine machine : world.machines) {
            machine.group = founders.stream().map(it -> it.name).toList();
            machine.inService = founders.contains(machine);
            world.time.after(world.between(Scenario.MILLI, 2 * TIMEOUT), machine::start);
        }
        first.start();
        sound.add(first);
        Machine laggard = world.anotherThan(first);
        slowDown(laggard);
        long kept = first.member().replica(operator.ledger).applied();
        world.check(
                kept >= remains.index(),
                Check.DURABILITY,
                () -> "only " + kept + " of " + remains.index() + " commands are kept in " + story);
        load.begin();
        world.time.after(2 * TIMEOUT, this::startSpare);
        scheduleCommands(laggard);
        finish(laggard);
        require(
                world.runUntil(
                        () -> operator.seats().stream().noneMatch(it -> it.role() == ConfiguredMember.Role.JOINING),
                        4 * bound),
                "a member gets no vote");
    }

    private void scheduleCommands(Machine laggard) {
        for (int left = world.random.nextInt(1, 6); left > 0; left--) {
            long moment = world.oneIn(3) ? TIMEOUT : world.between(TIMEOUT / 10, 2 * BACKLOG * TIMEOUT);
            Machine target = world.oneIn(2) ? laggard : world.anyOf(world.machines);
            unanswered++;
            world.time.after(moment, () -> command(world.oneIn(4) ? operator.leader() : target));
        }
    }

    private void finish(Machine laggard) {
        while (unanswered > 0) {
            load.serve(bound);
        }
        load.serve(bound);
        world.links.nanosPerByteTo[laggard.number] = 0;
        handOverOnceCurrent(laggard);
        if (world.locks.early > 5) {
            String what = "a lock ends " + world.locks.early + " ms early in " + story;
            throw new Violation(world.seed, Check.EXPIRY, what, null);
        }
    }

    private void start() {
        List<String> names = world.machines.stream().map(it -> it.name).toList();
        for (Machine machine : world.machines) {
            machine.group = names.subList(0, world.scenario.founders());
            machine.inService = machine.number < world.scenario.founders();
            machine.start();
        }
        write(world.machines.get(0));
        require(world.runUntil(operator.ledger::hasCommitted, bound), "the log is not founded");
        startSpare();
        world.run(TIMEOUT);
        sound.addAll(world.machines.subList(0, world.scenario.founders()));
    }

    private void startSpare() {
        Machine spare = world.machines.get(world.scenario.founders());
        spare.inService = true;
        spare.start();
    }

    private void slowDown(Machine laggard) {
        world.links.nanosPerByteTo[laggard.number] = BACKLOG * TIMEOUT / (WRITES * WRITE_BYTES);
    }

    /** The follower has been down during the writes, or they are still on its link. */
    private Machine leaveBehind() {
        Machine leader = operator.leader();
        sound.remove(leader);
        Machine laggard = sound.remove(world.random.nextInt(sound.size()));
        story.append(" ")
                .append(world.scenario.founders())
                .append(" voters, ")
                .append(laggard)
                .append(" behind");
        if (world.scenario.founders() == 5 && world.oneIn(2)) {
            Machine down = sound.remove(world.random.nextInt(sound.size()));
            story.append(", ").append(down).append(" down");
            down.crash();
        }
        sound.add(leader);
        if (world.oneIn(2)) {
            laggard.crash();
        }
        slowDown(laggard);
        for (int i = 0; i < WRITES; i++) {
            write(leader);
            world.run(TIMEOUT / 25);
        }
        world.run(TIMEOUT / 2);
        laggard.start();
        return laggard;
    }

    private void write(Machine at) {
        byte[] command = ByteBuffer.allocate(WRITE_BYTES).putInt(-1).array();
        submit(at, RequestChunk.Kind.COMMAND, command, answer -> {});
    }

    private void command(Machine target) {
        command(world.anyOf(sound), world.oneIn(6), world.anyOf(KINDS), target);
    }

    private void command(Machine at, boolean isBackup, Kind kind, Machine target) {
        String what = (isBackup ? "a backup" : kind + " " + target) + " at " + at;
        story.append(", ").append(what).append(" at ").append(world.time.now() / Scenario.MILLI);
        boolean[] isAnswered = {false};
        Consumer<String> then = answer -> {
            world.trace("", () -> what + " is answered: " + answer);
            isAnswered[0] = true;
            unanswered--;
        };
        if (isBackup) {
            backUp(at.member(), at.member().replica(operator.ledger).position().slot(), then);
        } else {
            change(at, kind, target, then);
        }
        world.time.after(
                bound, () -> world.check(isAnswered[0], Check.LATENCY, () -> what + " has no answer in " + story));
    }

    private void backUp(Member at, long slot, Consumer<String> then) {
        at.run(() -> {
            LogStore.Snapshot snapshot = at.replica(operator.ledger).snapshot(slot);
            if (snapshot == null) {
                world.time.after(TIMEOUT / 8, () -> backUp(at, slot, then));
            } else {
                snapshot.close();
                then.accept("");
            }
        });
    }

    private void change(Machine at, Kind kind, Machine target, Consumer<String> then) {
        String address = kind == Kind.VOTER || kind == Kind.LEARNER ? target.address() : "";
        submit(at, RequestChunk.Kind.CHANGE, new MembershipChange(kind, target.name, address).bytes(), then);
    }

    /** To refuse every command would keep the bound too. */
    private void handOverOnceCurrent(Machine laggard) {
        // it can catch up from a follower while old frames of the leader still fill their link at the slow pace
        world.run(Math.max(BACKLOG * TIMEOUT / 4, world.links.backlogTo(laggard) + TIMEOUT));
        Member member = laggard.member();
        long slot = operator.view().slot();
        boolean votes = operator.seats().stream()
                .anyMatch(seat -> seat.name().equals(laggard.name) && seat.role() == ConfiguredMember.Role.VOTER);
        if (votes
                && world.runUntil(
                        () -> member.replica(operator.ledger).position().slot() >= slot, 4 * bound)) {
            List<String> answers = new ArrayList<>();
            change(world.anyOf(sound), Kind.LEAD, laggard, answers::add);
            load.serve(bound);
            world.runUntil(() -> !answers.isEmpty(), bound);
            require(answers.equals(List.of("")), "a transfer to a current member is answered with " + answers);
            require(operator.leader().equals(laggard), "a current member does not keep the leadership");
        }
    }

    private void submit(Machine at, RequestChunk.Kind kind, byte[] command, Consumer<String> then) {
        at.member()
                .run(() -> at.member().replica(operator.ledger).submit(new SessionRequest() {
                    @Override
                    public byte[] command() {
                        return command;
                    }

                    @Override
                    public RequestChunk.Kind kind() {
                        return kind;
                    }

                    @Override
                    public void answered(long index, byte[] answer) {
                        then.accept(new String(answer, StandardCharsets.UTF_8));
                    }

                    @Override
                    public void failed(RequestFailure failure, String message) {
                        world.violate(Check.LATENCY, message + " in " + story, null);
                    }
                }));
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Violation(world.seed, Check.PROGRESS, otherwise + " in " + story, null);
        }
    }
}
