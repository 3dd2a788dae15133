import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.journal.FileDisk;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;

/**
 * Writes the journals of journals.zip into a folder, with the release on the class path. Three members run with a
 * timeout that never ends. Their frames are delivered in waves, and an instance is cut off after some waves.
 */
public class WriteJournals implements AutoCloseable {
    public static void main(String[] args) throws Exception {
        Path root = Path.of(args[0]);
        IntFunction<Object> numbers = p -> 10 + p;
        try (var group = new WriteJournals(root, "votes", 2, of("LastVoting", Map.of()), Integer.class)) {
            for (int instance = 1; instance <= 40; instance++) {
                int base = 100 * instance;
                group.run(instance % 2, instance, 9, p -> base + p);
            }
            for (int waves = 0; waves < 4; waves++) {
                group.run(0, 50 + waves, waves, numbers);
                group.run(1, 50 + waves, waves, p -> 20 + p);
            }
        }
        try (var group = new WriteJournals(root, "parameters", 1, of("Ate", Map.of("T", 2, "E", 2)), Integer.class)) {
            group.staircase(2, numbers);
        }
        try (var group = new WriteJournals(root, "waiting", 1, of("UniformVoting", Map.of()), Integer.class)) {
            group.staircase(4, numbers);
        }
        Class<?> auction = Class.forName("dev.earshot.cli.releases.Auction");
        Class<?> bid = Class.forName(auction.getName() + "$Bid");
        Object[] bids = new Object[3];
        for (int p = 0; p < 3; p++) {
            bids[p] = bid.getConstructors()[0].newInstance(List.of("ann", "bj\u00f6rn", "cy").get(p), 100L + p % 2);
        }
        try (var group = new WriteJournals(root, "records", 1, Protocol.of(auction, Map.of()), bid)) {
            group.staircase(2, p -> bids[p]);
        }
        try (var group = new WriteJournals(root, "reborn", 1, of("LastVoting", Map.of()), Integer.class)) {
            group.run(0, 1, 9, numbers);
            group.run(0, 2, 2, numbers);
            group.members[2].close();
            Files.delete(group.folder.resolve("p2/journal"));
            group.start(2);
            group.connect();
            group.run(0, 3, 9, numbers);
            group.run(0, 4, 2, numbers);
        }
        try (var group = new WriteJournals(root, "torn", 1, of("LastVoting", Map.of()), String.class)) {
            IntFunction<Object> texts = p -> ("p" + p).repeat(900);
            group.run(0, 1, 9, texts);
            group.run(0, 2, 2, texts);
            group.tearing = true;
            // a checkpoint is atomic, so it may take a further write
            for (int instance = 3; !group.members[1].stopped().toCompletableFuture().isDone(); instance++) {
                group.members[1].propose(instance, texts.apply(1));
                Thread.sleep(500);
            }
        }
    }

    static Protocol<?> of(String name, Map<String, Integer> parameters) {
        return Catalog.find(name).orElseThrow().load(3, parameters);
    }

    final Path folder;
    final GroupConfig config;
    final Protocol<?> protocol;
    final Class<?> values;
    final Member<Object, Object>[] members = new Member[3];
    final Map<Integer, Consumer<byte[]>> inboxes = new ConcurrentHashMap<>();
    final BlockingQueue<Runnable> frames = new LinkedBlockingQueue<>();
    final Set<String> told = new ConcurrentSkipListSet<>();
    volatile boolean tearing;

    WriteJournals(Path root, String name, int groups, Protocol<?> protocol, Class<?> values) throws Exception {
        this.folder = Files.createDirectories(root.resolve(name));
        this.protocol = protocol;
        this.values = values;
        StringBuilder text = new StringBuilder(
                "name = " + name + "\ngroups = " + groups + "\npolicy.timeout = \"600s\"\nmembers = [\n");
        for (int p = 0; p < 3; p++) {
            text.append("{ host = \"127.0.0.1\", port = " + freePort() + ", client-port = " + freePort() + " }\n");
        }
        config = GroupConfig.read(Files.writeString(folder.resolve("group.conf"), text + "]"));
        Files.delete(folder.resolve("group.conf"));
        for (int p = 0; p < 3; p++) {
            start(p);
        }
        connect();
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    void start(int p) {
        FileDisk file = new FileDisk(folder.resolve("p" + p));
        Disk disk = new Disk() {
            public Optional<byte[]> read() throws IOException {
                return file.read();
            }

            public void write(int offset, byte[] sectors) throws IOException {
                file.write(offset, tearing ? Arrays.copyOf(sectors, SECTOR) : sectors);
                if (tearing) {
                    throw new IOException("the power failed");
                }
            }

            public void replace(byte[] sectors, int size) throws IOException {
                file.replace(sectors, size);
            }

            public void close() {
                file.close();
            }
        };
        Carrier carrier = new Carrier() {
            public void open(Consumer<byte[]> inbox, Consumer<RuntimeException> failed) {
                inboxes.put(p, inbox);
            }

            public void send(int to, byte[] frame) {
                frames.add(() -> inboxes.get(to).accept(frame));
            }

            public void close() {}
        };
        members[p] = Member.ofAny(protocol).values(values).disk(disk).carrier(carrier).notices(it -> {})
                .join(config, "p" + p);
    }

    void connect() throws Exception {
        for (int i = 0; i < 30; i++) {
            Thread.sleep(50);
            wave(true);
        }
    }

    /** Instance 1 is decided, and the next ones get 0, 1, ... waves. */
    void staircase(int steps, IntFunction<Object> inputs) throws Exception {
        run(0, 1, 9, inputs);
        for (int waves = 0; waves < steps; waves++) {
            run(0, 2 + waves, waves, inputs);
        }
    }

    void run(int group, long instance, int waves, IntFunction<Object> inputs) throws Exception {
        for (int p = 0; p < 3; p++) {
            members[p].propose(group, instance, inputs.apply(p))
                    .thenAccept(result -> told.add(group + " " + instance + " " + result));
        }
        for (int wave = 0; wave <= waves; wave++) {
            wave(wave < waves);
        }
    }

    void wave(boolean delivered) throws Exception {
        for (int i = 0; i < 9; i++) {
            members[i % 3].status().toCompletableFuture().get();
        }
        List<Runnable> wave = new ArrayList<>();
        frames.drainTo(wave);
        if (delivered) {
            wave.forEach(Runnable::run);
        }
    }

    public void close() throws IOException {
        for (int p = 0; p < 3; p++) {
            members[p].close();
            Files.delete(folder.resolve("p" + p + "/lock"));
        }
        Files.write(folder.resolve("told.txt"), told);
    }
}
