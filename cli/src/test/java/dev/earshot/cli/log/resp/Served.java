package dev.earshot.cli.log.resp;

import dev.earshot.cli.log.kv.KeyValueStore;
import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Three members of the store in this JVM, and the ports and connections that a test opens to them. */
final class Served implements AutoCloseable {
    static final InetSocketAddress FREE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    static final Access OPEN = new Access(FREE, null, null);

    final LocalGroup group;
    final List<ReplicatedLog<KeyValueStore>> logs = new ArrayList<>();
    final List<KeyValueStore> stores = Arrays.asList(new KeyValueStore(), new KeyValueStore(), new KeyValueStore());
    private final List<RespServer> servers = new ArrayList<>();
    private final List<Wire> wires = new ArrayList<>();

    Served(LogHost.Builder builder) {
        this(builder.inMemory().local(3));
    }

    Served(LocalGroup group) {
        this.group = group;
        for (int p = 0; p < 3; p++) {
            logs.add(group.host(p).open(KeyValueStore.LOG, stores.get(p)));
        }
    }

    /** With a timeout that no slow machine reaches, because a change of leader takes an index too. */
    Served() {
        this(LogHost.builder().timeout(Duration.ofMinutes(1)).patience(Duration.ofMinutes(2)));
    }

    Service service(int member, Read reads, Clock clock, long maxBytes) {
        return new Service(
                logs.get(member),
                stores.get(member),
                reads,
                clock,
                () -> 0,
                service(member).isUpgraded(),
                false,
                maxBytes);
    }

    Service service(int member) {
        return Service.of(logs.get(member), stores.get(member), Read.LINEARIZABLE, false, Long.MAX_VALUE);
    }

    void restart(int member) {
        stores.set(member, new KeyValueStore());
        logs.set(member, group.restart(member).open(KeyValueStore.LOG, stores.get(member)));
    }

    RespServer own(RespServer server) {
        servers.add(server);
        return server;
    }

    RespServer serve(Service service) {
        return own(new RespServer(service, OPEN));
    }

    Wire connect(RespServer server) throws IOException {
        Wire wire = new Wire(server.port());
        wires.add(wire);
        return wire;
    }

    Wire connect(int member) throws IOException {
        return connect(serve(service(member)));
    }

    @Override
    public void close() throws IOException {
        for (Wire wire : wires) {
            wire.close();
        }
        group.close();
        servers.forEach(RespServer::close);
    }
}
