package dev.earshot.benchmarks.log;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** What is fixed for the life of a cluster. Without {@code tcp} there are no sockets, without {@code synced} no log files. */
public record ClusterSetup(int members, boolean tcp, boolean synced) {
    public static final String LOOPBACK = "127.0.0.1";

    static ClusterSetup of(String members, String transport, String store) {
        return new ClusterSetup(Integer.parseInt(members), transport.equals("tcp"), store.equals("synced"));
    }

    String transport() {
        return tcp ? "tcp" : "local";
    }

    String store() {
        return synced ? "synced" : "memory";
    }

    /** A port of the loopback interface for each member, free at the time of the call. */
    public List<Integer> freePorts() throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < members; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }
}
