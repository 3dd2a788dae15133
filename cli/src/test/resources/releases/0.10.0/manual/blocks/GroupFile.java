package blocks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

final class GroupFile {
    private GroupFile() {}

    /** Writes the file of a group whose only member is on free ports of this machine. */
    static Path ofOneMember(Path folder) throws IOException {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket clientPort = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return Files.writeString(folder.resolve("group.conf"), """
                    name = local
                    members = [{ host = "127.0.0.1", port = %d, client-port = %d }]
                    """.formatted(port.getLocalPort(), clientPort.getLocalPort()));
        }
    }
}
