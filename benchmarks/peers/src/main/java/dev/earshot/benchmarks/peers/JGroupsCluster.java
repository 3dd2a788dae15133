package dev.earshot.benchmarks.peers;

import dev.earshot.benchmarks.log.Await;
import dev.earshot.benchmarks.log.BenchmarkCluster;
import dev.earshot.benchmarks.log.ChecksumStateMachine;
import dev.earshot.benchmarks.log.ClusterSetup;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgroups.JChannel;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.StateMachine;

/** jgroups-raft on the protocols of the stack that it ships, less multicast, diagnostics and the ports of FD_SOCK and CLIENT. */
public final class JGroupsCluster implements BenchmarkCluster {
    private static final String LOCAL = """
            <SHARED_LOOPBACK bind_addr="127.0.0.1" diag.enabled="false" thread_pool.min_threads="2"/>
            <SHARED_LOOPBACK_PING/>
            """;

    private static final String TCP = """
            <TCP bind_addr="127.0.0.1" bind_port="%d" port_range="0" tcp_nodelay="true" diag.enabled="false"
                 thread_pool.min_threads="2"/>
            <TCPPING initial_hosts="%s" port_range="0"/>
            """;

    // Idle followers learn of the last commit after resend_interval, and each check waits for that.
    private static final String STACK = """
            <config xmlns="urn:org:jgroups">
              %s
              <MERGE3 min_interval="10000" max_interval="30000"/>
              <FD_ALL3/>
              <VERIFY_SUSPECT2/>
              <pbcast.NAKACK2 xmit_interval="500" use_mcast_xmit="false"/>
              <UNICAST3 xmit_interval="500"/>
              <pbcast.STABLE desired_avg_gossip="50000" max_bytes="4M"/>
              <raft.NO_DUPES/>
              <pbcast.GMS print_local_addr="false" join_timeout="500"/>
              <UFC max_credits="2M" min_threshold="0.4"/>
              <MFC max_credits="2M" min_threshold="0.4"/>
              <FRAG4 frag_size="60K"/>
              <raft.ELECTION/>
              <raft.RAFT members="%s" raft_id="%s" log_class="org.jgroups.protocols.raft.%s"
                         max_log_size="%s" resend_interval="100"/>
              <raft.REDIRECT/>
            </config>
            """;

    private final RaftHandle leader;

    public JGroupsCluster(ClusterSetup setup, List<ChecksumStateMachine> machines, Path directory) throws Exception {
        List<String> names =
                IntStream.range(0, setup.members()).mapToObj(i -> "p" + i).toList();
        List<Integer> ports = setup.freePorts();
        String hosts = ports.stream()
                .map(port -> ClusterSetup.LOOPBACK + "[" + port + "]")
                .collect(Collectors.joining(","));
        List<RaftHandle> handles = new ArrayList<>();
        for (int i = 0; i < setup.members(); i++) {
            String stack = STACK.formatted(
                    setup.tcp() ? TCP.formatted(ports.get(i), hosts) : LOCAL,
                    String.join(",", names),
                    names.get(i),
                    setup.synced() ? "FileBasedLog" : "InMemoryLog",
                    // 1M is the default; on disk each snapshot rewrites the log file
                    setup.synced() ? "32M" : "1M");
            JChannel channel = new JChannel(new ByteArrayInputStream(stack.getBytes(StandardCharsets.UTF_8)));
            RaftHandle handle = new RaftHandle(channel.name(names.get(i)), new Machine(machines.get(i)));
            handle.raft()
                    .logDir(Files.createDirectories(directory.resolve(names.get(i)))
                            .toString());
            handle.raft().logUseFsync(setup.synced());
            if (channel.getProtocolStack()
                    .getTransport()
                    .getDiagnosticsHandler()
                    .isEnabled()) {
                throw new IllegalStateException("JGroups would open its multicast socket for diagnostics");
            }
            channel.connect("bench");
            if (handle.raft().logUseFsync() != setup.synced()) {
                throw new IllegalStateException("jgroups-raft ignored the setting of fsync");
            }
            handles.add(handle);
        }
        Await.until(
                () -> handles.stream().anyMatch(RaftHandle::isLeader)
                        && handles.stream()
                                .allMatch(each -> each.leader() != null
                                        && each.channel().getView().size() == setup.members()),
                () -> "jgroups-raft elected no leader");
        leader = handles.stream().filter(RaftHandle::isLeader).findFirst().orElseThrow();
    }

    @Override
    public CompletableFuture<?> append(byte[] command) {
        try {
            return leader.setAsync(command, 0, command.length);
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private record Machine(ChecksumStateMachine state) implements StateMachine {
        @Override
        public byte[] apply(byte[] bytes, int offset, int length, boolean answerIsNeeded) {
            return state.apply(bytes, offset, length);
        }

        @Override
        public void readContentFrom(DataInput in) throws IOException {
            byte[] snapshot = new byte[ChecksumStateMachine.SNAPSHOT_BYTES];
            in.readFully(snapshot);
            state.restore(snapshot);
        }

        @Override
        public void writeContentTo(DataOutput out) throws IOException {
            out.write(state.snapshot());
        }
    }
}
