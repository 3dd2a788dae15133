package dev.earshot.log.simulation;

import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Limited bandwidth and limited memory, in a sound group that has settled. */
final class ResourceLimitFaults {
    static final int MEMORY = 1 << 16;

    private static final long TIMEOUT = Scenario.TIMEOUT;
    private static final int LARGE = 100_000;

    private final World world;
    private final Workload workload;
    private final Operator operator;

    private ResourceLimitFaults(World world, Workload workload) {
        this.world = world;
        this.workload = workload;
        operator = world.anyOf(world.operators);
    }

    /** Such a run needs large segments, or those would bound the replay. */
    static boolean isOfMemory(Scenario scenario) {
        return scenario.plot() != Scenario.Plot.SWARM && scenario.settings().memory() == MEMORY;
    }

    static void strike(World world, Workload workload) {
        if (world.scenario.plot() == Scenario.Plot.SWARM || world.scenario.algorithm() != Algorithm.SLOT_PAXOS) {
            return;
        }
        if (isOfMemory(world.scenario)) {
            new ResourceLimitFaults(world, workload).exhaustMemory();
        } else if (world.scenario.settings().patience() >= 8 * TIMEOUT) {
            new ResourceLimitFaults(world, workload).slowLinks();
        }
    }

    /** A large write takes up to 2.5 timeouts on each link, and a small one follows it. */
    private void slowLinks() {
        long epoch = operator.view().epoch();
        Machine origin = world.anyOf(world.machines);
        long needed = (long) LARGE * (world.machines.size() - (origin.equals(operator.leader()) ? 1 : 0));
        world.links.nanosPerByte = world.random.nextLong(TIMEOUT / 4, 5 * TIMEOUT / 2) / LARGE;
        List<byte[]> large = submit(origin, 1, LARGE, 1);
        world.run(world.random.nextLong(TIMEOUT));
        List<byte[]> small = submit(world.anyOf(world.machines), 1, Integer.BYTES, 1);
        boolean isAnswered = world.runUntil(() -> large.size() + small.size() == 2, 7 * TIMEOUT);
        world.run(3 * TIMEOUT);
        world.check(
                isAnswered && operator.view().epoch() == epoch,
                Check.BANDWIDTH,
                () -> "a large write stalls the log, or changes its leader");
        world.check(
                world.links.carried <= 3 * needed / 2,
                Check.BANDWIDTH,
                () -> world.links.carried + " bytes are sent, where " + needed + " are needed");
        world.links.nanosPerByte = 0;
        new ConvergenceCheck(world, workload).run();
        world.count(Event.SLOW_LINKS_CHECKED);
    }

    /** While a follower is cut off, commands and answers of several times the memory pass. */
    private void exhaustMemory() {
        Machine leader = operator.leader();
        Machine follower = world.anotherThan(leader);
        follower.member().suspend(4 * TIMEOUT);
        for (int i = 0; i < 8; i++) {
            List<byte[]> answers = submit(leader, 16, MEMORY / 32, MEMORY / 8);
            world.run(TIMEOUT / 3);
            int bytes = answers.stream().mapToInt(it -> it.length).sum();
            world.check(
                    answers.size() == 16 && bytes > MEMORY / 2 && bytes <= MEMORY,
                    Check.MEMORY,
                    () -> answers.size() + " answers have " + bytes + " bytes");
        }
        if (world.scenario.durable() && world.oneIn(2)) {
            leader.crash();
            leader.start();
            requireFew(leader, "has replayed");
        }
        world.run(2 * TIMEOUT);
        new ConvergenceCheck(world, workload).run();
        requireFew(follower, "has fetched");

        world.count(Event.MEMORY_CHECKED);
    }

    private void requireFew(Machine machine, String how) {
        long bytes = machine.member().state(operator.ledger).idleBytes;
        world.check(bytes <= 2 * MEMORY, Check.MEMORY, () -> machine + " " + how + " commands of " + bytes + " bytes");
    }

    /** Returns the list that gets the answers. */
    private List<byte[]> submit(Machine at, int count, int bytes, int answerBytes) {
        List<byte[]> answers = new ArrayList<>();
        byte[] command = ByteBuffer.allocate(bytes).putInt(-answerBytes).array();
        SessionRequest request = new SessionRequest() {
            @Override
            public byte[] command() {
                return command;
            }

            @Override
            public void answered(long index, byte[] answer) {
                answers.add(answer);
            }

            @Override
            public void failed(RequestFailure failure, String message) {
                world.trace(at.name, () -> message);
            }
        };
        at.member().run(() -> {
            for (int i = 0; i < count; i++) {
                at.member().replica(operator.ledger).submit(request);
            }
        });
        return answers;
    }
}
