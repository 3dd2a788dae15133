package dev.earshot.log.processes;

import dev.earshot.log.LogHost;
import dev.earshot.log.LogInternals;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.replay.EventFile;
import dev.earshot.log.simulation.Algorithm;
import dev.earshot.log.slot.SlotObserver;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * A member in a JVM of its own. It prints its port when it listens, then its state for each line of input, and halts at the end of its
 * input, so that it cannot outlive the test.
 */
public final class MemberMain {
    static final String LOG = "registers";
    static final String ANSWER = "answer ";

    private MemberMain() {}

    /** {@code ALGORITHM NAME FOLDER EVENTS PORT OTHER=ADDRESS...} */
    @SuppressWarnings("FutureReturnValueIgnored")
    public static void main(String[] arguments) {
        try {
            Algorithm algorithm = Algorithm.valueOf(arguments[0]);
            Map<String, String> addresses = new TreeMap<>();
            for (int i = 5; i < arguments.length; i++) {
                addresses.put(arguments[i].split("=", -1)[0], arguments[i].split("=", -1)[1]);
            }
            EventFile events = new EventFile(Path.of(arguments[3]), algorithm.protocol());
            LogHost.Builder builder = builder(algorithm, Path.of(arguments[2]), events);
            int port = Integer.parseInt(arguments[4]);
            addresses.put(arguments[1], FreePorts.address(port));
            ReplicatedLog<Registers> log = builder.join(addresses, arguments[1]).open(LOG, new Registers());
            System.out.println(ANSWER + port);
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            while (in.readLine() != null) {
                log.read(Read.LINEARIZABLE, Registers::line)
                        .whenComplete((state, failure) ->
                                System.out.println(ANSWER + (failure == null ? state.value() : failure)));
            }
        } catch (IOException | RuntimeException e) {
            System.err.println(arguments[1] + " ends: " + e);
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    /** Snapshots are frequent, so that restarts and catching up use them. */
    static LogHost.Builder builder(Algorithm algorithm, Path folder, SlotObserver observer) {
        return LogInternals.observe(LogHost.builder(), name -> observer)
                .protocol(algorithm.protocol().protocol())
                .directory(folder)
                .timeout(Duration.ofMillis(500))
                .patience(Cluster.PATIENCE)
                .snapshotBytes(8 << 10)
                .notices(System.err::println);
    }
}
