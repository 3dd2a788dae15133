package dev.earshot.protocols.progress;

import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.node.GroupDefinition;
import dev.earshot.runtime.node.NodeMachine;
import dev.earshot.runtime.node.NodePorts;
import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/** Members as they are deployed, with their admission and heartbeats, in virtual time. Frames take 1 to 10 ms. */
@NullMarked
final class WholeMembers<P extends RoundProcess<?, ?>> {
    private static final long MILLISECOND = 1_000_000;

    private record Event(long at, long order, Runnable what) {}

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::order));
    private final SplittableRandom random = new SplittableRandom(0);
    private final GroupDefinition<P> group;
    private final List<NodeMachine<P>> members = new ArrayList<>();
    private final long[] due;
    private PidSet live;
    private PidSet apart = PidSet.empty();
    private long now;
    private long order;
    private int results;

    /** Returns when the members have founded their group. */
    WholeMembers(Protocol<P> protocol, int n) {
        this.group = new GroupDefinition<>("test", n, 1, protocol, Integer.class, false);
        this.due = new long[n];
        this.live = PidSet.all(n);
        RoundPolicy policy = RoundPolicy.of(Policies.timeout(Policies.defaultTimeout()));
        for (int p = 0; p < n; p++) {
            var settings = new NodeSettings(
                    p, Founding.IF_EMPTY, policy, 4096, ResultStore.ALL, NodeSettings.INTAKE, 1 << 20, null);
            members.add(new NodeMachine<>(group, settings, null, random.split(), portsOf(p), null));
        }
        members.forEach(NodeMachine::start);
        live.forEach(p -> turn(p.index(), () -> {}));
        run(Duration.ofSeconds(2));
    }

    private NodePorts portsOf(int from) {
        return new NodePorts() {
            @Override
            public long now() {
                return now;
            }

            @Override
            public void notice(String line) {}

            @Override
            public void send(int to, byte[] frame) {
                if (apart.contains(from) == apart.contains(to)) {
                    at(now + random.nextLong(MILLISECOND, 10 * MILLISECOND), () -> arrive(to, frame));
                }
            }
        };
    }

    private void arrive(int to, byte[] frame) {
        if (live.contains(to) && members.get(to).arrived(frame)) {
            turn(to, () -> {});
        }
    }

    void crashAllBut(PidSet survivors) {
        live = survivors;
    }

    /** From now on, no frame passes between these members and the others. */
    void separate(PidSet side) {
        apart = side;
    }

    /** Proposes at each live member. */
    void propose(long instance, List<?> inputs) {
        for (Pid member : live) {
            int p = member.index();
            var input = group.wire().input(p, 0, instance, inputs.get(p));
            turn(p, () -> members.get(p).request(input, reply -> results += reply.isResult() ? 1 : 0));
        }
    }

    /** How many proposals have been answered with a result. */
    int results() {
        return results;
    }

    void run(Duration time) {
        long end = now + time.toNanos();
        while (!events.isEmpty() && events.peek().at() <= end) {
            Event next = events.remove();
            now = next.at();
            next.what().run();
        }
        now = end;
    }

    private void at(long time, Runnable what) {
        events.add(new Event(time, order++, what));
    }

    private void turn(int p, Runnable request) {
        members.get(p).begin();
        request.run();
        long next = Math.max(now + 1, members.get(p).finish());
        if (next != due[p]) {
            due[p] = next;
            at(next, () -> {
                if (due[p] == next && live.contains(p)) {
                    turn(p, () -> {});
                }
            });
        }
    }
}
