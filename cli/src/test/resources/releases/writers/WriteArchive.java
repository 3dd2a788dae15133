import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import library.Order;

/**
 * Writes the folder orders of the journals.zip of 0.10.0 into a folder, with the release and its classes.jar on the class
 * path. Three members decide until the older results are in their archives. told.txt has what each member reported.
 */
public class WriteArchive {
    public static void main(String[] args) throws Exception {
        Path folder = Files.createDirectories(Path.of(args[0], "orders").toAbsolutePath());
        Path file = Files.writeString(folder.resolve("group.conf"), """
                name = orders
                journal = "."
                members = [{ host = "127.0.0.1", port = 7100 }, { host = "127.0.0.1", port = 7101 }, { host = "127.0.0.1", port = 7102 }]
                """);
        List<String> told = new ArrayList<>();
        decide(file, told, 1300);
        // the first sync after a start writes a checkpoint, which moves results to the archive
        decide(file, told, 1400);
        Files.delete(file);
        Files.write(folder.resolve("told.txt"), told);
    }

    static void decide(Path file, List<String> told, int last) {
        Map<Integer, Consumer<byte[]>> inboxes = new ConcurrentHashMap<>();
        List<Member<Order, Order>> members = new ArrayList<>();
        for (int p = 0; p < 3; p++) {
            int self = p;
            Carrier carrier = new Carrier() {
                public void open(Consumer<byte[]> frames, Consumer<RuntimeException> failed) {
                    inboxes.put(self, frames);
                }

                public void send(int to, byte[] frame) {
                    inboxes.getOrDefault(to, lost -> {}).accept(frame);
                }

                public void close() {}
            };
            members.add(Member.of(LastVoting<Order>::new).values(Order.class).carrier(carrier).join(GroupConfig.read(file), "p" + p));
        }
        while (told.size() < last) {
            List<CompletableFuture<Order>> results = new ArrayList<>();
            for (int i = told.size() + 1; i <= told.size() + 100; i++) {
                for (int p = 0; p < 3; p++) {
                    Order order = new Order(10 * i + p, List.of("größe ".repeat(250) + i % 3), new LinkedHashSet<>(List.of(7, i % 5)),
                            new LinkedHashMap<>(Map.of("tea", i % 4)), new TreeMap<>(Map.of(2, "b", 1, "a")));
                    results.add(members.get(p).propose(i, order).toCompletableFuture());
                }
            }
            for (int i = 0; i < results.size(); i += 3) {
                Set<String> texts = new HashSet<>();
                results.subList(i, i + 3).forEach(result -> texts.add(result.join().toString()));
                if (texts.size() != 1) {
                    throw new AssertionError(texts);
                }
                told.addAll(texts);
            }
        }
        members.forEach(Member::close);
    }
}
