package dev.earshot.benchmarks.log;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogHost;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Earshot's log with its default settings, through its API. */
final class EarshotCluster implements BenchmarkCluster {
    static final String LOG = "bench";

    private final List<LogHost> hosts = new ArrayList<>();
    private final ReplicatedLog<Machine> leader;

    EarshotCluster(ClusterSetup setup, List<ChecksumStateMachine> machines, Path directory)
            throws IOException, InterruptedException {
        if (setup.tcp()) {
            Map<String, String> addresses = addresses(setup.freePorts());
            for (String name : addresses.keySet()) {
                hosts.add(builder(setup, directory.resolve(name)).join(addresses, name));
            }
        } else {
            LocalGroup group = builder(setup, directory).local(setup.members());
            IntStream.range(0, setup.members()).mapToObj(group::host).forEach(hosts::add);
        }
        List<ReplicatedLog<Machine>> logs = open(LOG, machines);
        Await.until(() -> logs.stream().anyMatch(log -> log.status().isLeader()), () -> "Earshot has no leader");
        leader =
                logs.stream().filter(log -> log.status().isLeader()).findFirst().orElseThrow();
    }

    /** The members p0, p1, … on these ports. */
    static Map<String, String> addresses(List<Integer> ports) {
        Map<String, String> addresses = new TreeMap<>();
        ports.forEach(port -> addresses.put("p" + addresses.size(), ClusterSetup.LOOPBACK + ":" + port));
        return addresses;
    }

    private static LogHost.Builder builder(ClusterSetup setup, Path directory) {
        return setup.synced()
                ? LogHost.builder().directory(directory).firstStart(true)
                : LogHost.builder().inMemory();
    }

    /** Opens a log at every member. */
    List<ReplicatedLog<Machine>> open(String log, List<ChecksumStateMachine> machines) {
        return IntStream.range(0, hosts.size())
                .mapToObj(i -> hosts.get(i).open(log, new Machine(machines.get(i))))
                .toList();
    }

    @Override
    public CompletableFuture<?> append(byte[] command) {
        return leader.append(command);
    }

    record Machine(ChecksumStateMachine state) implements StateMachine {
        @Override
        public byte[] apply(byte[] command) {
            return state.apply(command, 0, command.length);
        }

        @Override
        public Snapshot snapshot() {
            byte[] snapshot = state.snapshot();
            return out -> out.write(snapshot);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            state.restore(in.readNBytes(ChecksumStateMachine.SNAPSHOT_BYTES));
        }
    }
}
