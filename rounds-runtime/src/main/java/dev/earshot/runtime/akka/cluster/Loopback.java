package dev.earshot.runtime.akka.cluster;

import dev.earshot.specs.api.Internal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.PrimitiveIterator;
import java.util.SplittableRandom;

/**
 * Files of groups whose members are all on this machine.
 *
 * @hidden
 */
@Internal
public final class Loopback {
    /**
     * Below the ports that systems give to outgoing connections, so that none takes that of a member while it is down.
     */
    private static final int FIRST_PORT = 10_000;

    private static final int END_OF_PORTS = 32_000;

    private Loopback() {}

    /**
     * Writes {@code group.conf} into the folder, for n members on ports that are free now.
     *
     * @param more further lines of the file
     */
    public static Path write(Path folder, int n, String more) throws IOException {
        PrimitiveIterator.OfInt ports = new SplittableRandom()
                .ints(END_OF_PORTS, FIRST_PORT, END_OF_PORTS)
                .distinct()
                .filter(Loopback::isFree)
                .iterator();
        StringBuilder text = new StringBuilder("name = local\nmembers = [\n");
        try {
            for (int p = 0; p < n; p++) {
                text.append("  { host = \"127.0.0.1\", port = " + ports.nextInt() + ", client-port = " + ports.nextInt()
                        + " }\n");
            }
        } catch (NoSuchElementException e) {
            throw new IOException("too few ports are free on 127.0.0.1", e);
        }
        return Files.writeString(folder.resolve("group.conf"), text + "]\n" + more + "\n");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
