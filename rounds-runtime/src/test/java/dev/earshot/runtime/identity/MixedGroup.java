package dev.earshot.runtime.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.journal.LossAcceptingDisk;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.node.GroupDefinition;
import dev.earshot.runtime.node.NodeMachine;
import dev.earshot.runtime.node.NodePorts;
import dev.earshot.runtime.node.NodeSettings;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/** Whole members of different builds, in virtual time, under a steady load and a network that loses and reorders. */
final class MixedGroup {
    private static final long TICK = Duration.ofMillis(5).toNanos();
    private static final int TICKS_PER_INSTANCE = 5;
    private static final int TICKS_PER_RETRY = 50;

    /**
     * What a member is started from.
     *
     * @param trailer what it appends to each hello
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Build(GroupDefinition<?> blueprint, byte[] trailer) {
        static Build current(Protocol<?> protocol, int n) {
            return of(Identity.of("g", n, 1, protocol, Integer.class), protocol, n);
        }

        /** Says in its hellos that it speaks at most this version of the wire, and adds an unknown entry. */
        Build speaking(int highest) {
            ByteWriter version = new ByteWriter();
            version.writeNumber(highest);
            ByteWriter entries = new ByteWriter();
            entries.writeNumber(1);
            entries.writeBytes(version.take());
            entries.writeNumber(1000);
            entries.writeBytes(new byte[] {1, 2, 3});
            return new Build(blueprint, entries.take());
        }

        /** Records no instructions, like Earshot 0.9.0. */
        static Build withoutInstructions(Protocol<?> protocol, int n) {
            return of(StoredForms.withoutInstructions(Identity.of("g", n, 1, protocol, Integer.class)), protocol, n);
        }

        /** Offers a higher version of the wire, and has unknown entries in its identity and its hellos. */
        static Build next(Protocol<?> protocol, int n) {
            Identity identity = StoredForms.with(Identity.of("g", n, 1, protocol, Integer.class), "behaviour-2", "new");
            return of(identity, protocol, n).speaking(Wire.LATEST + 1);
        }

        private static Build of(Identity identity, Protocol<?> protocol, int n) {
            return new Build(new GroupDefinition<>(identity, n, 1, protocol, Integer.class, false), new byte[0]);
        }
    }

    private final class Member implements NodePorts {
        final Map<Long, Object> told = new HashMap<>();
        MemoryDisk disk = new MemoryDisk();
        Build build;
        NodeMachine<?> machine;

        @Override
        public long now() {
            return tick * TICK;
        }

        @Override
        public void send(int to, byte[] frame) {
            boolean extend = build.trailer().length > 0
                    && build.blueprint().wire().read(frame, (from, token) -> true).parts().stream()
                            .anyMatch(Frame.Hello.class::isInstance);
            byte[] bytes = Arrays.copyOf(frame, frame.length + (extend ? build.trailer().length : 0));
            System.arraycopy(build.trailer(), 0, bytes, frame.length, bytes.length - frame.length);
            if (holdsSilence(build.blueprint().wire(), frame)) {
                toldOfSilence.add(to);
            }
            if (random.nextInt(50) > 0) {
                inFlight.computeIfAbsent(tick + 1 + random.nextInt(2), key -> new ArrayList<>())
                        .add(() -> members.get(to).arrived(bytes));
            }
        }

        void arrived(byte[] frame) {
            if (machine != null) {
                machine.arrived(frame);
            }
        }

        @Override
        public void notice(String line) {
            notices.add(line);
        }

        @Override
        public void outcome(Reply reply, long nanos) {
            if (reply.isResult()) {
                told.put(reply.instance(), reply.value());
                assertThat(decided.computeIfAbsent(reply.instance(), instance -> reply.value()))
                        .as("instance %d", reply.instance())
                        .isEqualTo(reply.value());
            }
        }
    }

    final Map<Long, Object> decided = new TreeMap<>();
    final List<String> notices = new ArrayList<>();
    /** The members to which a frame with silence was sent. */
    final Set<Integer> toldOfSilence = new TreeSet<>();

    private final List<Member> members;
    private final Map<Long, List<Runnable>> inFlight = new HashMap<>();
    private final SplittableRandom random;
    private final IntBinaryOperator inputs;
    private long tick;
    private int proposed;

    /** @param inputs the input of a process in an instance */
    MixedGroup(int n, Build build, long seed, IntBinaryOperator inputs) {
        this.random = new SplittableRandom(seed);
        this.inputs = inputs;
        this.members = IntStream.range(0, n).mapToObj(p -> new Member()).toList();
        IntStream.range(0, n).forEach(p -> start(p, build));
    }

    /** Starts a member from its disk, and checks that it still has every result that it has told. */
    void start(int p, Build build) {
        Member member = members.get(p);
        member.build = build;
        NodeSettings settings = new NodeSettings(
                p,
                Founding.IF_EMPTY,
                RoundPolicy.timeout(Duration.ofMillis(30)),
                4096,
                4096,
                NodeSettings.INTAKE,
                1 << 16,
                null);
        member.machine = new NodeMachine<>(
                build.blueprint(), settings, new LossAcceptingDisk(member.disk), random.split(), member, null);
        Map<Long, Object> before = Map.copyOf(member.told);
        member.machine.start();
        member.machine.finish();
        Map<Long, Object> kept = new HashMap<>();
        member.machine.results().forEach(result -> kept.put(result.instance(), result.value()));
        assertThat(kept.entrySet().containsAll(before.entrySet()))
                .as("p%d has its %d results", p, before.size())
                .isTrue();
    }

    private static boolean holdsSilence(Wire wire, byte[] frame) {
        for (Frame.Part part : wire.read(frame, (from, token) -> true).parts()) {
            if (part instanceof Frame.Messages messages) {
                byte[] before = bytes(wire, part);
                messages.batch().replaceSilenceByPresence();
                if (!Arrays.equals(before, bytes(wire, part))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static byte[] bytes(Wire wire, Frame.Part part) {
        ByteWriter out = new ByteWriter();
        wire.write(part, out);
        return out.take();
    }

    /** Kills a member, and gives the number of its undecided instances. */
    int kill(int p) {
        int undecided = members.get(p).machine.status().undecided();
        members.get(p).machine = null;
        return undecided;
    }

    void loseDisk(int p) {
        members.get(p).disk = new MemoryDisk();
        members.get(p).told.clear();
    }

    byte[] journal(int p) {
        return members.get(p).disk.read().orElseThrow();
    }

    int proposed() {
        return proposed;
    }

    /** The highest instance whose result the member has told. */
    long highestTold(int p) {
        return members.get(p).told.keySet().stream().mapToLong(it -> it).max().orElse(0);
    }

    /** Lets time pass. Undecided instances are proposed again, and under load there are new ones. */
    void run(int millis, boolean load) {
        for (long end = tick + Duration.ofMillis(millis).toNanos() / TICK; tick < end; ) {
            tick++;
            inFlight.getOrDefault(tick, List.of()).forEach(Runnable::run);
            inFlight.remove(tick);
            List<Integer> due = new ArrayList<>();
            if (tick % TICKS_PER_RETRY == 0) {
                IntStream.rangeClosed(1, proposed)
                        .filter(instance -> !decided.containsKey((long) instance))
                        .forEach(due::add);
            }
            if (load && tick % TICKS_PER_INSTANCE == 0) {
                due.add(++proposed);
            }
            for (int p = 0; p < members.size(); p++) {
                turn(p, due);
            }
        }
    }

    private void turn(int p, List<Integer> instances) {
        Member member = members.get(p);
        if (member.machine != null) {
            member.machine.begin();
            for (int instance : instances) {
                member.machine.request(
                        member.build.blueprint().wire().input(p, 0, instance, inputs.applyAsInt(p, instance)),
                        reply -> {});
            }
            member.machine.finish();
        }
    }
}
