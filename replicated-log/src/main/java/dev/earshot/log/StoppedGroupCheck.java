package dev.earshot.log;

import dev.earshot.log.net.HostPort;
import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;

/**
 * Keeps a new group from ending one that still runs. It only connects, since the machine of a member has no certificate
 * with which to ask the others.
 */
final class StoppedGroupCheck {
    private static final int CONNECT_MILLIS = 2_000;

    private StoppedGroupCheck() {}

    /**
     * Checks the {@code host:port} of each member.
     *
     * @throws RefusedException if one accepts connections
     */
    static void require(Map<String, String> addresses) {
        addresses.forEach((member, address) -> {
            if (accepts(HostPort.parse(address))) {
                throw new RefusedException(member + " still listens on " + address
                        + ", and a new group would end the old one and lose its latest writes; a member with a new"
                        + " folder joins a working group by itself; to replace the group, stop all members first, and any"
                        + " proxy at their addresses");
            }
        });
    }

    private static boolean accepts(HostPort address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
