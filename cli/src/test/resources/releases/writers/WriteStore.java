import dev.earshot.cli.log.kv.KeyValueStore;
import dev.earshot.cli.log.resp.Access;
import dev.earshot.cli.log.resp.RespServer;
import dev.earshot.cli.log.resp.Service;
import dev.earshot.cli.log.resp.Wire;
import dev.earshot.log.*;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.*;
import java.time.Clock;
import java.util.*;

/**
 * Writes the folder kv of the logs.zip of 0.5.0, and kv.backup, into a folder, with the release and the tests' Wire on
 * the class path. The commands of format 2 are in the snapshots and in the segments. It ends in a crash.
 */
public class WriteStore {
    public static void main(String[] args) throws Exception {
        Path root = Path.of(args[0]);
        try (LocalGroup group = LogHost.builder().snapshotBytes(4096).directory(root.resolve("kv")).local(3)) {
            Wire wire = serve(group).wire();
            ask(wire, "MSET early 1 deleted 2 changed 3 kept 4", "GETDEL deleted", "PEXPIREAT early 5000000000000");
            ask(wire, "MULTI", "SET lock ann NX", "INCR token", "EXEC");
            for (int i = 0; i < 20; i++) {
                wire.ask("SET ballast " + "x".repeat(1000));
            }
            ask(wire, "DEL ballast");
            Thread.sleep(1000);
        }

        Served served = serve(LogHost.builder().directory(root.resolve("kv")).local(3));
        ask(served.wire(), "SET changed 34 IFEQ 3", "SET kept 5 IFEQ 3", "GETEX kept PXAT 6000000000000");
        System.out.println(LogAdmin.backup(served.log(), root.resolve("kv.backup")));
        ask(served.wire(), "WATCH lock", "MULTI", "DELEX lock IFEQ ann", "SET lock bob NX", "INCR token", "EXEC");
        ask(served.wire(), "PERSIST early", "SET expired gone PX 1");
        Runtime.getRuntime().halt(0);
    }

    record Served(ReplicatedLog<KeyValueStore> log, Wire wire) {}

    static Served serve(LocalGroup group) throws Exception {
        List<KeyValueStore> stores = List.of(new KeyValueStore(), new KeyValueStore(), new KeyValueStore());
        ReplicatedLog<KeyValueStore> log = group.open(KeyValueStore.LOG, stores.iterator()::next).get(0);
        while (Internals.level(log) < 2) {
            log.append(new byte[] {'K', 'V', 1}).join();
        }
        Service service = new Service(
                log, stores.get(0), Read.LINEARIZABLE, Clock.systemUTC(), () -> 0, () -> true, true, Long.MAX_VALUE);
        RespServer server =
                new RespServer(service, new Access(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, null));
        return new Served(log, new Wire(Integer.parseInt(server.address().replaceFirst(".*:", ""))));
    }

    static void ask(Wire wire, String... requests) throws Exception {
        for (String request : requests) {
            System.out.println(request + " " + wire.ask(request));
        }
    }
}
