package dev.earshot.log.service.resp;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.service.kv.KeyValueStore;
import dev.earshot.specs.net.RawRespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Three members of the store in this JVM, and the ports and connections that a test opens to them. */
final class RespTestCluster implements AutoCloseable {
    static final InetSocketAddress FREE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    static final String PASSWORD = "secret";
    static final RespAccessPolicy PLAIN = new RespAccessPolicy(FREE, null, PASSWORD);

    final LocalGroup group;
    final List<ReplicatedLog<KeyValueStore>> logs = new ArrayList<>();
    final List<KeyValueStore> stores = Arrays.asList(new KeyValueStore(), new KeyValueStore(), new KeyValueStore());
    private final List<RespServer> servers = new ArrayList<>();
    private final List<RawRespClient> wires = new ArrayList<>();

    RespTestCluster(LogHost.Builder builder) {
        this(builder.inMemory().local(3));
    }

    RespTestCluster(LocalGroup group) {
        this.group = group;
        for (int p = 0; p < 3; p++) {
            logs.add(group.host(p).open(KeyValueStore.LOG, stores.get(p)));
        }
    }

    /** With a timeout that no slow machine reaches, because a change of leader takes an index too. */
    RespTestCluster() {
        this(LogHost.builder().timeout(Duration.ofMinutes(1)).patience(Duration.ofMinutes(2)));
    }

    KeyValueService service(int member, Read reads, Clock clock, long maxBytes) {
        return new KeyValueService(
                logs.get(member),
                stores.get(member),
                reads,
                clock,
                () -> 0,
                service(member).isUpgraded(),
                false,
                maxBytes);
    }

    KeyValueService service(int member) {
        return KeyValueService.of(logs.get(member), stores.get(member), Read.LINEARIZABLE, false, Long.MAX_VALUE);
    }

    void restart(int member) {
        stores.set(member, new KeyValueStore());
        logs.set(member, group.restart(member).open(KeyValueStore.LOG, stores.get(member)));
    }

    RespServer own(RespServer server) {
        servers.add(server);
        return server;
    }

    RespServer serve(KeyValueService service) {
        return own(new RespServer(service, PLAIN));
    }

    RawRespClient connect(RespServer server) throws IOException {
        return kept(RawRespClient.loggedIn(server.port(), PASSWORD));
    }

    RawRespClient connectAsStranger(RespServer server) throws IOException {
        return kept(new RawRespClient(server.port()));
    }

    private RawRespClient kept(RawRespClient wire) {
        wires.add(wire);
        return wire;
    }

    RawRespClient connect(int member) throws IOException {
        return connect(serve(service(member)));
    }

    @Override
    public void close() throws IOException {
        for (RawRespClient wire : wires) {
            wire.close();
        }
        group.close();
        servers.forEach(RespServer::close);
    }
}
