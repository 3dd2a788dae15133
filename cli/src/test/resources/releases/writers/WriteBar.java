import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;

/**
 * Writes the folder barred of the journals.zip of 0.7.0 into a folder, with the release and WriteJournals on the class
 * path. The disk of p2 is replaced after two groups have used different instances, so its journal has format 4. The
 * frames that p1 and p2 receive from then on are in frames-p1.hex and frames-p2.hex.
 */
public class WriteBar {
    public static void main(String[] args) throws Exception {
        try (var group = new WriteJournals(Path.of(args[0]), "barred", 2, WriteJournals.of("LastVoting", Map.of()), Integer.class)) {
            group.run(0, 1, 9, p -> 10 + p);
            group.run(0, 3, 9, p -> 30 + p);
            group.run(1, 2, 9, p -> 20 + p);
            group.run(1, 5, 9, p -> 50 + p);
            group.members[2].close();
            Files.delete(group.folder.resolve("p2/journal"));
            group.start(2);
            Map<Integer, List<String>> frames = Map.of(1, new CopyOnWriteArrayList<>(), 2, new CopyOnWriteArrayList<>());
            frames.forEach((p, received) -> {
                Consumer<byte[]> inbox = group.inboxes.get(p);
                group.inboxes.put(p, frame -> {
                    received.add(HexFormat.of().formatHex(frame));
                    inbox.accept(frame);
                });
            });
            group.connect();
            group.connect();
            group.members[2].read(1, 7);
            group.connect();
            group.run(0, 2, 9, p -> 60 + p);
            group.run(1, 3, 2, p -> 70 + p);
            for (int p : frames.keySet()) {
                Files.write(group.folder.resolve("frames-p" + p + ".hex"), new LinkedHashSet<>(frames.get(p)));
            }
        }
    }
}
