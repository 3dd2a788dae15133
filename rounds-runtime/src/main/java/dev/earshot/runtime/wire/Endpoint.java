package dev.earshot.runtime.wire;

import dev.earshot.runtime.core.RefusedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.stream.Stream;

/**
 * Where a member is.
 *
 * @param host the name or address under which others reach it
 * @param bind the address on which it listens
 * @param port for the other members
 * @param clientPort for clients
 * @param metricsPort for Prometheus; 0 for none
 */
public record Endpoint(String host, String bind, int port, int clientPort, int metricsPort) {
    /** Whether both addresses are literally loopback addresses; what a name resolves to may change. */
    public boolean isLoopback() {
        return Stream.of(host, bind).allMatch(it -> canonical(it).matches("0:0:0:0:0:0:0:1|127(\\.\\d{1,3}){3}"));
    }

    /** The host, spelt alike for all ways to write one address. No name is looked up. */
    public String canonicalHost() {
        return canonical(host);
    }

    private static String canonical(String address) {
        try {
            // in brackets, it is parsed and never looked up
            return address.contains(":")
                    ? InetAddress.getByName("[" + address + "]").getHostAddress()
                    : address.equalsIgnoreCase("localhost") ? "127.0.0.1" : address;
        } catch (UnknownHostException e) {
            return address;
        }
    }

    /** Says that a port of it cannot be listened on. */
    public RefusedException unbound(int which, Throwable why) {
        return new RefusedException("cannot listen on " + bind + ":" + which + ": " + why.getMessage()
                + "; check that the address belongs to this machine, and that the port is free");
    }

    /**
     * Listens on a port of it.
     *
     * @throws RefusedException if that is not possible
     */
    public ServerSocket listen(int which) {
        try {
            return new ServerSocket(which, 128, InetAddress.getByName(bind));
        } catch (IOException e) {
            throw unbound(which, e);
        }
    }
}
