package dev.earshot.cli.folders;

import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.Result;
import dev.earshot.log.StateMachine;
import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A group with real folders that counts from 1 to 2: members with an instance for each number, or a log. */
@NullMarked
abstract class StoredNumber {
    final List<String> notices = new CopyOnWriteArrayList<>();
    final GroupConfig group;

    StoredNumber(GroupConfig group) {
        this.group = group;
    }

    abstract Path folder(int p);

    abstract void start(int p, boolean isFirstStart);

    abstract void stopAll();

    /** Returns when all that run have the number. */
    abstract void write(int number);

    /** The latest number, as p0 reads it. */
    abstract CompletableFuture<Integer> read();

    static final class InMembers extends StoredNumber {
        private final Map<Integer, Member<Integer, Integer>> members = new TreeMap<>();
        private final Map<Integer, Consumer<byte[]>> gates = new ConcurrentHashMap<>();

        InMembers(GroupConfig group) {
            super(group);
        }

        @Override
        Path folder(int p) {
            return group.journal().orElseThrow().resolve("p" + p);
        }

        @Override
        void start(int p, boolean isFirstStart) {
            var builder = Member.of(LastVoting<Integer>::new).notices(notices::add);
            members.put(p, builder.carrier(carrier(p)).firstStart(isFirstStart).join(group, "p" + p));
        }

        private Carrier carrier(int p) {
            return new Carrier() {
                @Override
                public void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed) {
                    gates.put(p, frames);
                }

                @Override
                public void send(int to, byte[] frame) {
                    gates.getOrDefault(to, lost -> {}).accept(frame);
                }

                @Override
                public void close() {
                    gates.remove(p);
                }
            };
        }

        @Override
        void stopAll() {
            members.values().forEach(Member::close);
            members.clear();
        }

        @Override
        void write(int number) {
            decide(number, number).join();
        }

        /** Instance 2 is decided as 1 only if the write of 2 is lost. */
        @Override
        CompletableFuture<Integer> read() {
            return decide(2, 1);
        }

        private CompletableFuture<Integer> decide(long instance, int input) {
            List<CompletableFuture<Integer>> results = members.values().stream()
                    .map(it -> it.propose(instance, input).toCompletableFuture())
                    .toList();
            return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                    .thenCompose(all -> results.get(0));
        }
    }

    static final class InLog extends StoredNumber {
        private final List<LogHost> hosts = new CopyOnWriteArrayList<>();
        private final List<ReplicatedLog<Cell>> logs = new CopyOnWriteArrayList<>();

        InLog(GroupConfig group) {
            super(group);
        }

        @Override
        Path folder(int p) {
            return group.journal().orElseThrow().resolve("p" + p + "-log");
        }

        @Override
        void start(int p, boolean isFirstStart) {
            LogHost host = LogHost.builder()
                    .timeout(Duration.ofMillis(400))
                    .patience(Duration.ofMinutes(5))
                    .notices(notices::add)
                    .firstStart(isFirstStart)
                    .join(group, "p" + p);
            hosts.add(host);
            logs.add(host.open("cell", new Cell()));
        }

        @Override
        void stopAll() {
            hosts.forEach(LogHost::close);
            hosts.clear();
            logs.clear();
        }

        @Override
        void write(int number) {
            logs.get(0).append(new byte[] {(byte) number}).join();
            logs.forEach(log -> log.read(Read.LINEARIZABLE, cell -> cell.value).join());
        }

        @Override
        CompletableFuture<Integer> read() {
            return logs.get(0).read(Read.LINEARIZABLE, cell -> cell.value).thenApply(Result::value);
        }
    }

    private static final class Cell implements StateMachine {
        int value;

        @Override
        public byte[] apply(byte[] command) {
            value = command[0];
            return command;
        }

        @Override
        public Snapshot snapshot() {
            int captured = value;
            return out -> out.write(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            value = in.read();
        }
    }
}
