package dev.earshot.log.shell;

import dev.earshot.log.message.LogFrame;
import dev.earshot.log.net.BindAddressCheck;
import dev.earshot.log.net.ConnectionSettings;
import dev.earshot.log.net.HostPort;
import dev.earshot.log.net.MemberNetwork;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.Endpoint;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Carries frames over the {@link MemberNetwork}. Without TLS it stays on loopback, unless it may be insecure. */
public final class TcpTransport implements FrameTransport {
    private final ConnectionSettings self;
    private final SlotProtocol protocol;
    private final boolean goesAnywhere;
    private final BindAddressCheck reachability;
    private final ServerSocketChannel socket;
    private @Nullable MemberNetwork network;

    /**
     * Listens on this address.
     *
     * @throws RefusedException if it cannot, no peer could reach it there, or an address needs TLS
     */
    public TcpTransport(
            ConnectionSettings self,
            Endpoint own,
            Map<String, String> members,
            SlotProtocol protocol,
            boolean insecure) {
        this.self = self;
        this.protocol = protocol;
        this.goesAnywhere = insecure || self.tls().isPresent();
        members.values().forEach(this::check);
        check(new HostPort(own.bind(), own.port()));
        this.reachability = new BindAddressCheck(own, members, self.notices());
        this.socket = MemberNetwork.listen(own.bind(), own.port());
    }

    @Override
    public void start(HostRunner shell) {
        network = new MemberNetwork(shell.loop().events(), socket, self, protocol, shell);
        network.onDial(reachability::recheck);
        network.start();
    }

    @Override
    public void send(String to, LogFrame frame) {
        if (network != null) {
            network.send(to, frame);
        }
    }

    @Override
    public void locate(String name, String address) {
        try {
            check(address);
            if (network != null) {
                network.locate(name, address);
            }
        } catch (RefusedException | IllegalArgumentException e) {
            self.notices().accept("does not connect to " + name + ": " + e.getMessage());
        }
    }

    @Override
    public void check(String address) {
        check(HostPort.parse(address));
    }

    private void check(HostPort address) {
        if (!address.isLoopback() && !goesAnywhere) {
            throw new RefusedException(
                    address + " is not a loopback address, and there is no TLS: anybody could vote and append;"
                            + " give the builder tls(...), or call insecure()");
        }
    }

    @Override
    public void close() {
        if (network != null) {
            network.close();
            return;
        }
        try {
            socket.close();
        } catch (IOException e) {
            self.notices().accept("cannot close its port: " + e.getMessage());
        }
    }
}
