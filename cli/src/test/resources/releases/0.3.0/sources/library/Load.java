package library;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.LogHost;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Three members append to two logs at once. {@code main} does that in a folder, and crashes with commands in flight.
 * {@code apply} opens the folder, and returns a line for each member of each log.
 */
public final class Load implements Function<Path, List<String>> {
    private static final List<String> LOGS = List.of("small", "mixed");
    private static final int N = 3;
    private static final int IN_FLIGHT = 32;
    private static final int ENOUGH = 500;

    /** Counts the commands of each member. It throws if one is missing, repeated or out of order. */
    public static final class Tally implements StateMachine {
        private final ByteBuffer counts = ByteBuffer.allocate(4 * N);

        int count(int member) {
            return counts.getInt(4 * member);
        }

        @Override
        public byte[] apply(byte[] command) {
            ByteBuffer in = ByteBuffer.wrap(command);
            int member = in.getInt();
            int number = in.getInt();
            if (number != count(member)) {
                throw new IllegalStateException("command " + number + " of p" + member + " follows " + count(member));
            }
            counts.putInt(4 * member, number + 1);
            return ByteBuffer.allocate(4).putInt(command.length).array();
        }

        @Override
        public Snapshot snapshot() {
            byte[] captured = counts.array().clone();
            return out -> out.write(captured);
        }

        @Override
        public void restore(InputStream in) throws IOException {
            counts.put(0, in.readAllBytes());
        }
    }

    private final int[] sent = new int[LOGS.size() * N];
    private final int[] acknowledged = new int[sent.length];

    private static LocalGroup group(Path folder) {
        return LogHost.builder().patience(Duration.ofMinutes(2)).notices(line -> {}).directory(folder).local(N);
    }

    private static byte[] command(int member, int number, int length) {
        return ByteBuffer.allocate(length).putInt(member).putInt(number).array();
    }

    public static void main(String[] arguments) throws InterruptedException {
        Path folder = Path.of(arguments[0]);
        LocalGroup group = group(folder);
        Load load = new Load();
        List<ReplicatedLog<Tally>> logs = new ArrayList<>();
        LOGS.forEach(name -> logs.addAll(group.open(name, Tally::new)));
        for (int i = 0; i < IN_FLIGHT * logs.size(); i++) {
            load.send(logs.get(i % logs.size()), i % logs.size(), folder);
        }
        Thread.currentThread().join();
    }

    private synchronized void send(ReplicatedLog<Tally> log, int sender, Path folder) {
        int number = sent[sender]++;
        int length = sender >= N && number % 250 == 100 ? 70_000 : 8;
        log.append(command(sender % N, number, length)).thenRun(() -> answered(log, sender, folder));
    }

    private synchronized void answered(ReplicatedLog<Tally> log, int sender, Path folder) {
        acknowledged[sender]++;
        if (Arrays.stream(acknowledged).allMatch(count -> count >= ENOUGH)) {
            try {
                Files.write(folder.resolve("acknowledged"), Arrays.stream(acknowledged).mapToObj(String::valueOf).toList());
            } catch (IOException e) {
                e.printStackTrace();
            }
            Runtime.getRuntime().halt(0);
        }
        send(log, sender, folder);
    }

    @Override
    public List<String> apply(Path folder) {
        List<String> lines = new ArrayList<>();
        try (LocalGroup group = group(folder)) {
            List<Integer> told = Files.readAllLines(folder.resolve("acknowledged")).stream().map(Integer::valueOf).toList();
            for (String name : LOGS) {
                List<Integer> own = told.subList(N * LOGS.indexOf(name), told.size());
                for (ReplicatedLog<Tally> log : group.open(name, Tally::new)) {
                    // a command that was in flight may be applied or not
                    List<Integer> counts = log.read(Read.LINEARIZABLE, tally -> IntStream.range(0, N)
                                    .mapToObj(member -> Math.min(tally.count(member), own.get(member)))
                                    .toList())
                            .join()
                            .value();
                    lines.add(name + " at " + log.status().member() + " has " + counts);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines;
    }
}
