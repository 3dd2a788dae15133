package dev.earshot.log.processes;

import dev.earshot.log.net.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/** Ports on loopback that are bound a moment later. They lie below those that the system hands out by itself. */
final class FreePorts {
    private static final int FIRST = 12_000;
    private static final int COUNT = 20_000;
    private static int last = ThreadLocalRandom.current().nextInt(COUNT);

    private FreePorts() {}

    static synchronized int next() throws IOException {
        for (int tried = 0; tried < COUNT; tried++) {
            last = (last + 1) % COUNT;
            try (ServerSocket socket = new ServerSocket(FIRST + last, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException taken) {
                // the next may be free
            }
        }
        throw new BindException("no port is free");
    }

    static String address(int port) {
        return new HostPort(InetAddress.getLoopbackAddress().getHostAddress(), port).toString();
    }
}
