package dev.earshot.benchmarks;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import dev.earshot.runtime.akka.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * Measures a group and members in an application's actor systems, beside the stand-alone ones. The two alternate in one
 * JVM.
 *
 * <p>Arguments: seconds for each side of a row (1.5), and what to measure (group,members,journals,defaults).
 */
@NullMarked
public final class EmbeddedModeBenchmark {
    private static final List<Integer> FLIGHTS = List.of(1024, 64, 1);
    private static final int SLICES = 8;

    private EmbeddedModeBenchmark() {}

    /** Prints the table. */
    public static void main(String[] args) throws IOException {
        long nanos = (long) (1e9 * (args.length > 0 ? Double.parseDouble(args[0]) : 1.5));
        System.out.println(
                "| what | in flight | stand-alone, decisions/s | in the application | ratio | ratio per CPU-second |\n|---|--:|--:|--:|--:|--:|");
        for (String what : (args.length > 1 ? args[1] : "group,members,journals,defaults").split(",", -1)) {
            switch (what) {
                case "group" -> group(nanos);
                case "members" -> members("members", false, true, nanos);
                case "journals" -> members("members with journals", true, true, nanos);
                case "defaults" -> members("members, Akka's defaults", false, false, nanos);
                default -> throw new IllegalArgumentException(what + " is none of group, members, journals, defaults");
            }
        }
    }

    /** The application's side of a row. It runs until the JVM exits. */
    static Engine engine(String what, int inFlight) throws IOException {
        if (what.equals("group")) {
            var builder = Group.of(3, Algorithm.LAST_VOTING.protocol()).timeout(Duration.ofSeconds(1));
            return new GroupEngine(builder.start(ActorSystem.create(Behaviors.empty(), "application")), inFlight);
        }
        Path folder = Files.createTempDirectory(Path.of("benchmarks", "target"), "journals");
        return TcpMembersEngine.actors(folder, what.equals("journals"), !what.equals("defaults"))
                .inFlight(inFlight);
    }

    private static void group(long nanos) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "application");
        try {
            for (int inFlight : FLIGHTS) {
                var builder = Group.of(3, Algorithm.LAST_VOTING.protocol()).timeout(Duration.ofSeconds(1));
                try (Engine alone = new GroupEngine(builder.start(), inFlight);
                        Engine within = new GroupEngine(builder.start(system), inFlight)) {
                    row("group", inFlight, alone, within, nanos);
                }
            }
        } finally {
            system.terminate();
        }
    }

    private static void members(String what, boolean journal, boolean tuned, long nanos) throws IOException {
        Path folder = Files.createTempDirectory("earshot-actors");
        try (TcpMembersEngine within = TcpMembersEngine.actors(folder, journal, tuned);
                TcpMembersEngine alone = TcpMembersEngine.standAlone(folder, journal)) {
            alone.inFlight(8).run(2 * nanos);
            within.inFlight(8).run(2 * nanos);
            for (int inFlight : FLIGHTS) {
                row(what, inFlight, alone.inFlight(inFlight), within.inFlight(inFlight), nanos);
            }
        }
        Clustered.remove(folder);
    }

    private static void row(String what, int inFlight, Engine alone, Engine within, long nanos) {
        Throughput.warmUp(List.of(alone, within), nanos / SLICES);
        Meter first = new Meter();
        Meter second = new Meter();
        for (int i = 0; i < SLICES; i += 2) {
            first.run(alone, nanos / SLICES);
            second.run(within, 2 * nanos / SLICES);
            first.run(alone, nanos / SLICES);
        }
        System.out.printf(
                Locale.ROOT,
                "| %s | %,d | %,.0f | %,.0f | %.2f | %.2f |%n",
                what,
                inFlight,
                first.perSecond(),
                second.perSecond(),
                second.perSecond() / first.perSecond(),
                second.perCpuSecond() / first.perCpuSecond());
    }
}
