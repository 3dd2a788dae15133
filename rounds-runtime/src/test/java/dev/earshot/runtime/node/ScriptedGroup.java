package dev.earshot.runtime.node;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.LossAcceptingDisk;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.wire.CatchUpMessage;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Three machines in virtual time, for scripted scenarios. A frame takes a millisecond, and a round times out in 100. */
@NullMarked
final class ScriptedGroup {
    static final long MILLI = 1_000_000;
    static final GroupDefinition<ToyLastVoting<Integer>> BLUEPRINT =
            new GroupDefinition<>("test", 3, 2, Protocol.of(ToyLastVoting<Integer>::new), Integer.class, false);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Mail(int from, int to, byte[] frame) {}

    final MemoryDisk[] disks = Stream.generate(MemoryDisk::new).limit(3).toArray(MemoryDisk[]::new);
    /** Why members have stopped. */
    final Map<Integer, String> refusals = new TreeMap<>();

    final List<String> notices = new ArrayList<>();
    final List<Mail> sent = new ArrayList<>();
    Predicate<Mail> lost = mail -> false;
    Runnable afterOutcome = () -> {};
    ObjIntConsumer<Reply> outcomes = (reply, p) -> {};
    Runnable afterSync = () -> {};
    GroupDefinition<?> blueprint = BLUEPRINT;
    RoundPolicy policy = RoundPolicy.timeout(Duration.ofMillis(100));
    int mostInstances = 8;
    int results = 64;
    boolean sharesInputs;

    @Nullable
    LongFunction<?> joining;

    long now;
    /** Until when each member runs no turn. */
    final long[] pausedUntil = new long[3];

    private final Map<Integer, NodeMachine<?>> up = new TreeMap<>();
    private final long[] due = new long[3];
    private final Deque<Mail> network = new ArrayDeque<>();
    private final SplittableRandom random = new SplittableRandom(1);

    NodeMachine<?> get(int p) {
        NodeMachine<?> machine = up.get(p);
        if (machine == null) {
            throw new AssertionError("p" + p + " is down: " + refusals);
        }
        return machine;
    }

    /** Starts or restarts the members, and lets them meet. */
    void start(int... processes) {
        open(processes);
        run(20);
    }

    /** Starts the members, and runs no turn. */
    void open(int... processes) {
        for (int p : processes) {
            NodeSettings settings = new NodeSettings(
                    p, Founding.IF_EMPTY, policy, mostInstances, results, 1 << 20, 1 << 15, joining, sharesInputs);
            NodeMachine<?> machine =
                    new NodeMachine<>(blueprint, settings, new LossAcceptingDisk(disks[p]), random, ports(p), null);
            machine.start();
            up.put(p, machine);
            due[p] = now;
            pausedUntil[p] = now;
        }
    }

    private NodePorts ports(int p) {
        return new NodePorts() {
            @Override
            public long now() {
                return now;
            }

            @Override
            public void send(int to, byte[] frame) {
                Mail mail = new Mail(p, to, frame);
                sent.add(mail);
                if (!lost.test(mail)) {
                    network.add(mail);
                }
            }

            @Override
            public void notice(String line) {
                notices.add(line);
            }

            @Override
            public void outcome(Reply reply, long nanos) {
                outcomes.accept(reply, p);
                afterOutcome.run();
            }

            @Override
            public void synced(long nanos) {
                afterSync.run();
            }
        };
    }

    /** The frames in which this member asks for the results that it has missed. */
    Predicate<Mail> questionsOf(int p) {
        return mail -> mail.from() == p
                && blueprint.wire().read(mail.frame(), (from, token) -> true).parts().stream()
                        .anyMatch(CatchUpMessage.Question.class::isInstance);
    }

    InstanceSet lostAt(int p) {
        return get(p).history().orElseThrow().lostOf(InstanceSet.exact().complement());
    }

    void crash(int... processes) {
        Arrays.stream(processes).forEach(up::remove);
    }

    byte[] backup(int p) {
        return disks[p].read().orElseThrow();
    }

    void restore(int p, byte[] backup) {
        loseJournal(p);
        try {
            disks[p].replace(backup, backup.length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void loseJournal(int p) {
        crash(p);
        disks[p] = new MemoryDisk();
    }

    void deliver(Mail mail) {
        network.add(mail);
    }

    void run(int millis) {
        for (int left = millis; left > 0; left--) {
            now += MILLI;
            for (Mail mail = network.poll(); mail != null; mail = network.poll()) {
                if (up.containsKey(mail.to()) && get(mail.to()).arrived(mail.frame())) {
                    due[mail.to()] = now;
                }
            }
            for (int p = 0; p < due.length; p++) {
                if (Math.max(due[p], pausedUntil[p]) <= now && up.containsKey(p)) {
                    turn(p);
                }
            }
        }
    }

    private void turn(int p) {
        try {
            get(p).begin();
            due[p] = get(p).finish();
        } catch (RefusedException e) {
            refusals.put(p, String.valueOf(e.getMessage()));
            crash(p);
        }
    }

    void wake(int p) {
        due[p] = now;
    }

    /** The list gets the reply, when there is one. */
    List<Reply> propose(int p, int group, long instance, int value) {
        List<Reply> replies = new ArrayList<>();
        get(p).begin();
        get(p).request(blueprint.wire().input(p, group, instance, value), replies::add);
        due[p] = now;
        return replies;
    }

    /** All that are up propose. Returns the outcome of each within half a second: its result, or the kind of reply. */
    List<Object> decide(long instance, int value) {
        return decide(0, instance, value);
    }

    List<Object> decide(int group, long instance, int value) {
        List<List<Reply>> replies = up.keySet().stream()
                .map(p -> propose(p, group, instance, value))
                .toList();
        for (int left = 500; left > 0 && replies.stream().anyMatch(List::isEmpty); left--) {
            run(1);
        }
        return replies.stream()
                .flatMap(List::stream)
                .map(reply -> reply.isResult() ? reply.value() : reply.kind())
                .toList();
    }
}
