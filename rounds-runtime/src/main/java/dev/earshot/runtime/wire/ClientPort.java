package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.tls.Tls;
import dev.earshot.specs.api.Internal;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/**
 * Accepts a bounded number of clients, greets each, and serves it on a thread of its own.
 *
 * @hidden
 */
@Internal
public final class ClientPort implements AutoCloseable {
    private static final int MOST_CLIENTS = 256;
    /**
     * The limit on unauthenticated connections. The oldest is closed to make room, so strangers cannot crowd out
     * clients.
     */
    private static final int MOST_STRANGERS = 64;

    /**
     * Serves one client until it is gone.
     *
     * @hidden
     */
    public interface Service {
        /** Does so. */
        void serve(Connection client) throws IOException;
    }

    private final ServerSocket server;
    private final Optional<Tls> tls;
    private final List<String> holders;
    private final String greeting;
    private final Service service;
    private final Queue<Socket> strangers = new ConcurrentLinkedQueue<>();
    private final List<Connection> clients = new CopyOnWriteArrayList<>();
    private final Thread accepting;

    /**
     * Begins to listen.
     *
     * @param holders whose certificates get in
     * @param greeting says what listens here
     * @throws dev.earshot.runtime.core.RefusedException if the port is not available
     */
    public ClientPort(Endpoint own, Optional<Tls> tls, List<String> holders, String greeting, Service service) {
        this.server = own.listen(own.clientPort());
        this.tls = tls;
        this.holders = holders;
        this.greeting = greeting;
        this.service = service;
        this.accepting = Daemons.start("earshot-clients", this::accept);
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                strangers.add(socket);
                if (strangers.size() > MOST_STRANGERS) {
                    Optional.ofNullable(strangers.poll()).ifPresent(Connection::drop);
                }
                Daemons.start("earshot-client", () -> serve(socket));
            } catch (IOException e) {
                // closed, or out of file descriptors for now
                LockSupport.parkNanos(10_000_000);
            }
        }
    }

    private void serve(Socket socket) {
        try (socket;
                Connection client = Connection.accepted(socket, tls, holders)) {
            strangers.remove(socket);
            clients.add(client);
            try {
                if (clients.size() <= MOST_CLIENTS && !server.isClosed()) {
                    client.send(out -> Wire.writeGreeting(greeting, out));
                    client.flush();
                    service.serve(client);
                }
            } finally {
                clients.remove(client);
            }
        } catch (IOException | MalformedException | CancellationException e) {
            // each of these ends one connection, and nothing else
            strangers.remove(socket);
        }
    }

    /** Triggers sending of everything queued for clients. */
    public void flush() {
        clients.forEach(Connection::flush);
    }

    /** The port is free when this returns. */
    @Override
    public void close() {
        Connection.drop(server);
        strangers.forEach(Connection::drop);
        clients.forEach(Connection::close);
        try {
            accepting.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
