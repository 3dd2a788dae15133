package dev.earshot.log.shell;

import dev.earshot.log.message.Frame;
import dev.earshot.log.net.Address;
import dev.earshot.log.net.Local;
import dev.earshot.log.net.Network;
import dev.earshot.log.net.Reachability;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.wire.Endpoint;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Carries frames over the {@link Network}. Without TLS it stays on loopback, unless it may be insecure. */
public final class TcpTransport implements Transport {
    private final Local self;
    private final SlotProtocol protocol;
    private final boolean goesAnywhere;
    private final Reachability reachability;
    private final ServerSocketChannel socket;
    private @Nullable Network network;

    /**
     * Listens on this address.
     *
     * @throws RefusedException if it cannot, no peer could reach it there, or an address needs TLS
     */
    public TcpTransport(
            Local self, Endpoint own, Map<String, String> members, SlotProtocol protocol, boolean insecure) {
        this.self = self;
        this.protocol = protocol;
        this.goesAnywhere = insecure || self.tls().isPresent();
        members.values().forEach(this::check);
        check(new Address(own.bind(), own.port()));
        this.reachability = new Reachability(own, members, self.notices());
        this.socket = Network.listen(own.bind(), own.port());
    }

    @Override
    public void start(Shell shell) {
        network = new Network(shell.loop().events(), socket, self, protocol, shell);
        network.onDial(reachability::recheck);
        network.start();
    }

    @Override
    public void send(String to, Frame frame) {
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
        check(Address.parse(address));
    }

    private void check(Address address) {
        if (!address.isLoopback() && !goesAnywhere) {
            throw new RefusedException(address + " is not a loopback address, and there is no TLS: anybody could vote"
                    + " and append; give the builder tls(...), or say insecure()");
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
