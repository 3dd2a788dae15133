package dev.earshot.benchmarks.peers;

import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import dev.earshot.benchmarks.log.Await;
import dev.earshot.benchmarks.log.BenchmarkCluster;
import dev.earshot.benchmarks.log.ChecksumStateMachine;
import dev.earshot.benchmarks.log.ClusterSetup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** SOFAJRaft with its default transport, Bolt, and with its default store, a synced RocksDB, or a log in memory. */
public final class JRaftCluster implements BenchmarkCluster {
    private static final String SNAPSHOT = "state";

    private final Node leader;

    public JRaftCluster(ClusterSetup setup, List<ChecksumStateMachine> machines, Path directory)
            throws IOException, InterruptedException {
        System.setProperty("logging.path", directory.toString());
        // RocksDB unpacks its library there, and the JVM is killed before it can delete it
        System.setProperty("java.io.tmpdir", directory.toString());
        List<PeerId> peers = setup.freePorts().stream()
                .map(port -> new PeerId(ClusterSetup.LOOPBACK, port))
                .toList();
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < setup.members(); i++) {
            NodeOptions options = options(setup, Files.createDirectories(directory.resolve("p" + i)));
            options.setInitialConf(new Configuration(peers));
            options.setFsm(new Machine(machines.get(i)));
            nodes.add(new RaftGroupService("bench", peers.get(i), options, server(peers.get(i))).start());
        }
        Await.until(
                () -> nodes.stream().anyMatch(Node::isLeader)
                        && nodes.stream().allMatch(node -> node.getLeaderId() != null),
                () -> "SOFAJRaft elected no leader");
        // the driver stays with one leader, also while the JIT compiler takes the cores
        nodes.forEach(node -> node.resetElectionTimeoutMs(10_000));
        leader = nodes.stream().filter(Node::isLeader).findFirst().orElseThrow();
    }

    private static NodeOptions options(ClusterSetup setup, Path directory) {
        NodeOptions options = new NodeOptions();
        options.setLogUri(directory.resolve("log").toString());
        options.setRaftMetaUri(directory.resolve("meta").toString());
        options.setSnapshotUri(directory.resolve("snapshots").toString());
        options.getRaftOptions().setSync(setup.synced());
        // only a snapshot trims the log, which in memory must fit the heap
        options.setSnapshotIntervalSecs(setup.synced() ? 30 : 1);
        if (!setup.synced()) {
            options.setServiceFactory(new DefaultJRaftServiceFactory() {
                @Override
                public LogStorage createLogStorage(String uri, RaftOptions raftOptions) {
                    return new JRaftMemoryLog();
                }
            });
        }
        return options;
    }

    /** As its factory makes it, but on loopback: the factory's listens on all interfaces. */
    private static BoltRpcServer server(PeerId peer) {
        BoltRpcServer server = new BoltRpcServer(new RpcServer(peer.getIp(), peer.getPort(), true));
        RaftRpcServerFactory.addRaftRequestProcessors(server);
        return server;
    }

    @Override
    public CompletableFuture<?> append(byte[] command) {
        Answer answer = new Answer();
        leader.apply(new Task(ByteBuffer.wrap(command), answer));
        return answer;
    }

    private static final class Answer extends CompletableFuture<byte[]> implements Closure {
        /** Called by the node only, and so only on failure. */
        @Override
        public void run(Status status) {
            completeExceptionally(new IllegalStateException(status.toString()));
        }
    }

    private static final class Machine extends StateMachineAdapter {
        private final ChecksumStateMachine state;

        Machine(ChecksumStateMachine state) {
            this.state = state;
        }

        @Override
        public void onApply(Iterator entries) {
            for (; entries.hasNext(); entries.next()) {
                ByteBuffer data = entries.getData();
                byte[] answer = state.apply(data.array(), data.arrayOffset() + data.position(), data.remaining());
                if (entries.done() instanceof Answer waiting) {
                    waiting.complete(answer);
                }
            }
        }

        @Override
        public void onSnapshotSave(SnapshotWriter writer, Closure done) {
            try {
                Files.write(Path.of(writer.getPath(), SNAPSHOT), state.snapshot());
                writer.addFile(SNAPSHOT);
                done.run(Status.OK());
            } catch (IOException e) {
                done.run(new Status(RaftError.EIO, "%s", e));
            }
        }

        @Override
        public boolean onSnapshotLoad(SnapshotReader reader) {
            try {
                state.restore(Files.readAllBytes(Path.of(reader.getPath(), SNAPSHOT)));
                return true;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
