package dev.earshot.benchmarks.log;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The systems that are compared. The peers' clusters are built apart, in {@code benchmarks/peers}. */
enum ComparedSystem {
    EARSHOT("Earshot", "log.EarshotCluster"),
    MICRORAFT("MicroRaft", "peers.MicroRaftCluster"),
    JGROUPS("jgroups-raft", "peers.JGroupsCluster"),
    JRAFT("SOFAJRaft", "peers.JRaftCluster"),
    FLOOR("floor", "log.BaselineCluster");

    final String title;
    private final String cluster;

    ComparedSystem(String title, String cluster) {
        this.title = title;
        this.cluster = "dev.earshot.benchmarks." + cluster;
    }

    static ComparedSystem of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** SOFAJRaft has no transport without sockets. */
    boolean supports(ClusterSetup setup) {
        return this != JRAFT || setup.tcp();
    }

    boolean isPeer() {
        return this != EARSHOT && this != FLOOR;
    }

    /** The floor works only when the driver waits, so it has no open loop. */
    boolean takes(BenchmarkCase row) {
        return this != FLOOR || !row.isOpen();
    }

    /** A peer sees none of Earshot's libraries, so it runs with the versions that it names itself. */
    String classPath() {
        return !isPeer()
                ? System.getProperty("java.class.path")
                : "benchmarks/target/classes" + File.pathSeparator + System.getProperty("peers.class.path", "");
    }

    BenchmarkCluster start(ClusterSetup setup, List<ChecksumStateMachine> machines, Path directory)
            throws ReflectiveOperationException {
        return Class.forName(cluster)
                .asSubclass(BenchmarkCluster.class)
                .getDeclaredConstructor(ClusterSetup.class, List.class, Path.class)
                .newInstance(setup, machines, directory);
    }
}
