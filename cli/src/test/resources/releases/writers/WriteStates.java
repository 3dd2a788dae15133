import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import library.Resuming;

/**
 * Writes the folders mutable, sequence and onestep of the journals.zip of 0.6.0 into a folder, with the release, its
 * classes.jar and WriteJournals on the class path. Each folder also gets the frames that p1 received, in frames.hex.
 */
public class WriteStates {
    public static void main(String[] args) throws Exception {
        for (String name : List.of("mutable", "sequence", "onestep")) {
            try (var group = new WriteJournals(Path.of(args[0]), name, 1, Resuming.protocol(name), Integer.class)) {
                List<String> frames = new CopyOnWriteArrayList<>();
                Consumer<byte[]> inbox = group.inboxes.get(1);
                group.inboxes.put(1, frame -> {
                    frames.add(HexFormat.of().formatHex(frame));
                    inbox.accept(frame);
                });
                group.connect();
                for (int instance = 1; instance <= Resuming.INSTANCES; instance++) {
                    int base = 10 * instance;
                    // the result of a sequence must not depend on which messages arrive after the restart
                    group.run(0, instance, instance == 1 ? 12 : instance - 2, p -> name.equals("mutable") ? base + p : base);
                }
                Files.write(group.folder.resolve("frames.hex"), new LinkedHashSet<>(frames));
            }
        }
    }
}
