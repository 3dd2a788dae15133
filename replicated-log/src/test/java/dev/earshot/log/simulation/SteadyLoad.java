package dev.earshot.log.simulation;

import dev.earshot.log.ports.ReadCallback;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads and locks at a steady rate, each of which has to end within a bound. */
final class SteadyLoad {
    private static final long TIMEOUT = Scenario.TIMEOUT;

    /** The bound counts from this time at the earliest. */
    long disturbedAt;

    boolean isIdle;

    /** The highest index that a call has seen. No later call may see less. */
    long acknowledged;

    /** The largest share of its bound that a call has taken. */
    double worst;

    private final World world;
    private final LogOracle ledger;
    private final List<Machine> callers;
    private final Object plan;
    private final Set<Call> waiting = new LinkedHashSet<>();

    /** @param plan describes the run in a violation */
    SteadyLoad(World world, List<Machine> callers, Object plan) {
        this.world = world;
        this.callers = callers;
        this.plan = plan;
        ledger = world.ledgers.get(0);
    }

    /** The manual's bound after a disturbance, where a step is a round trip and a sync. */
    static long recovering(long step) {
        return 5 * TIMEOUT + 15 * step;
    }

    /** Runs until the calls of the first timeouts after the disturbance are answered. Later calls keep up the load. */
    void serve(long bound) {
        long last = Math.max(world.time.now(), disturbedAt) + 3 * TIMEOUT;
        Call oldest;
        do {
            world.run(TIMEOUT / 8);
            waiting.removeIf(call -> !call.member.isAlive());
            oldest = waiting.stream().findFirst().orElse(null);
            if (oldest != null) {
                long waited = world.time.now() - Math.max(oldest.began, disturbedAt);
                worst = Math.max(worst, (double) waited / (double) bound);
                if (waited > bound) {
                    String what = oldest + " has no answer after " + bound / Scenario.MILLI + " ms in " + plan;
                    throw new Violation(world.seed, Check.LATENCY, what, null);
                }
            }
        } while (world.time.now() < last || (oldest != null && oldest.began < last));
    }

    void begin() {
        Member member = world.anyOf(callers).member();
        if (member != null && !isIdle) {
            member.run(() -> new Call(member).begin());
        }
        world.time.after(world.about(TIMEOUT / 30), this::begin);
    }

    private final class Call implements SessionRequest, ReadCallback {
        private final Member member;
        private final long began = world.time.now();
        private final long knownBefore = acknowledged;
        private final boolean isRead = world.oneIn(4);
        private final byte[] lock = world.locks.request();

        Call(Member member) {
            this.member = member;
        }

        void begin() {
            waiting.add(this);
            if (isRead) {
                member.replica(ledger).read(world.oneIn(3), this);
            } else {
                member.replica(ledger).submit(this);
            }
        }

        @Override
        public byte[] command() {
            return lock;
        }

        @Override
        public void answered(long index, byte[] answer) {
            ready(index);
        }

        @Override
        public void ready(long index) {
            world.check(index >= knownBefore, Check.LINEARIZABILITY, () -> this + " is stale in " + plan);
            acknowledged = Math.max(acknowledged, index);
            waiting.remove(this);
        }

        @Override
        public void failed(RequestFailure failure, String message) {
            world.violate(Check.LATENCY, this + " fails in " + plan + ": " + message, null);
        }

        @Override
        public String toString() {
            return (isRead ? "the read at " : "the write at ") + member + " of " + began / Scenario.MILLI + " ms";
        }
    }
}
