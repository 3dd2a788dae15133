package dev.earshot.benchmarks.peers;

import dev.earshot.benchmarks.log.Await;
import dev.earshot.benchmarks.log.BenchmarkCluster;
import dev.earshot.benchmarks.log.ChecksumStateMachine;
import dev.earshot.benchmarks.log.ClusterSetup;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** MicroRaft with its default configuration and executor. The local transport passes references, as in its tutorial. */
public final class MicroRaftCluster implements BenchmarkCluster {
    static final String GROUP = "bench";

    /** The operation that a new leader appends. */
    private static final byte[] NEW_TERM = {};

    record Endpoint(int index) implements RaftEndpoint, Serializable {
        @Override
        public Object getId() {
            return index;
        }
    }

    private final List<RaftNode> nodes = new ArrayList<>();
    private final RaftNode leader;

    public MicroRaftCluster(ClusterSetup setup, List<ChecksumStateMachine> machines, Path directory)
            throws IOException, InterruptedException {
        List<RaftEndpoint> endpoints = IntStream.range(0, setup.members())
                .<RaftEndpoint>mapToObj(Endpoint::new)
                .toList();
        for (int i = 0; i < setup.members(); i++) {
            RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder()
                    .setGroupId(GROUP)
                    .setLocalEndpoint(endpoints.get(i))
                    .setInitialGroupMembers(endpoints)
                    .setTransport(
                            setup.tcp()
                                    ? new MicroRaftTcpTransport(endpoints.get(i), endpoints, this::deliver)
                                    : new Local())
                    .setStateMachine(new Machine(machines.get(i)));
            if (setup.synced()) {
                builder.setStore(new MicroRaftFileStore(directory.resolve("p" + i)));
            }
            nodes.add(builder.build());
        }
        nodes.forEach(node -> node.start().join());
        Await.until(
                () -> nodes.stream().allMatch(node -> node.getTerm().getLeaderEndpoint() != null),
                () -> "MicroRaft elected no leader");
        leader = nodes.get(endpoints.indexOf(nodes.get(0).getTerm().getLeaderEndpoint()));
    }

    @Override
    public CompletableFuture<?> append(byte[] command) {
        return leader.replicate(command);
    }

    private void deliver(RaftEndpoint target, RaftMessage message) {
        nodes.get(((Endpoint) target).index()).handle(message);
    }

    private final class Local implements Transport {
        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            deliver(target, message);
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return true;
        }
    }

    private record Machine(ChecksumStateMachine state) implements StateMachine {
        @Override
        public Object runOperation(long commitIndex, Object operation) {
            byte[] command = (byte[]) operation;
            return command.length == 0 ? command : state.apply(command, 0, command.length);
        }

        @Override
        public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
            chunks.accept(state.snapshot());
        }

        @Override
        public void installSnapshot(long commitIndex, List<Object> chunks) {
            state.restore((byte[]) chunks.get(0));
        }

        @Override
        public Object getNewTermOperation() {
            return NEW_TERM;
        }
    }
}
