package dev.earshot.benchmarks;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** Work whose cost is that of the steps: runs of a hundred rounds, in lock-step and on a lone member. */
@NullMarked
final class StepLoad {
    private static final int ROUNDS = 100;
    /** A run counts for so many instances of the other rows, so that the slices are about as long. */
    private static final int WEIGHT = 20;

    record Entry(int ballot, int value) {}

    /** Holds 50 records in a map, changes one in each round, and decides after the last. */
    static final class Table extends DecidingProcess<Integer, Integer> {
        private static final int SLOTS = 50;

        Map<Integer, Entry> slots = new HashMap<>();

        @Override
        protected void init(Integer input) {
            IntStream.range(0, SLOTS).forEach(slot -> slots.put(slot, new Entry(0, input)));
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Write());
        }

        final class Write extends Round<Entry> {
            @Override
            public void send(Outbox<Entry> out) {
                out.broadcast(slots.getOrDefault(phase() % SLOTS, new Entry(0, 0)));
            }

            @Override
            public void update(Mailbox<Entry> in) {
                slots.put(phase() % SLOTS, new Entry(phase(), in.size()));
                if (phase() == ROUNDS - 1) {
                    decide(1);
                }
            }
        }
    }

    private static final class NoPeers implements Carrier {
        @Override
        public void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed) {}

        @Override
        public void send(int to, byte[] frame) {}

        @Override
        public void close() {}
    }

    private StepLoad() {}

    /** Of {@code Table} or {@code LastVoting}. */
    static LongConsumer inLockstep(String algorithm, int n) {
        Protocol<?> protocol =
                algorithm.equals("Table") ? Protocol.of(Table::new) : Protocol.of(LastVoting<Integer>::new);
        List<Integer> inputs = IntStream.range(0, n).boxed().toList();
        HeardOfSets all = HeardOfSets.complete(n);
        return instances -> {
            for (long left = instances; left > 0; left -= WEIGHT) {
                Lockstep<?> run = Lockstep.start(protocol, inputs);
                IntStream.range(0, ROUNDS).forEach(round -> run.step(all));
            }
        };
    }

    /** Of {@code Table}, with a journal in a temporary folder. */
    static LongConsumer onMember() throws IOException {
        // an instance with so many rounds rests, and they then end by their timeouts
        Path file = Loopback.write(Files.createTempDirectory("earshot-steps"), 1, "policy.timeout = \"1ms\"");
        Member<Integer, Integer> member = Member.of(Table::new)
                .notices(notice -> {})
                .carrier(new NoPeers())
                .firstStart(true)
                .join(GroupConfig.read(file), "p0");
        AtomicLong last = new AtomicLong();
        return instances -> LongStream.range(0, instances / WEIGHT)
                .mapToObj(any -> member.propose(last.incrementAndGet(), 1).toCompletableFuture())
                .toList()
                .forEach(result -> result.join());
    }
}
