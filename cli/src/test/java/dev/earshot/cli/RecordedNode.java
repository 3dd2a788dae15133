package dev.earshot.cli;

import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.remote.RemoteActorRefProvider;
import akka.remote.testkit.Blackhole;
import akka.remote.testkit.Direction;
import akka.remote.testkit.SetThrottle;
import akka.remote.testkit.ThrottleMode;
import akka.remote.testkit.Unthrottled;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.node.Probe;
import dev.earshot.runtime.typed.MemberBehavior;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Scanner;
import java.util.function.LongFunction;
import java.util.regex.Pattern;

/**
 * A node of the application of {@code new --akka} that prints its rounds, each before anything of it leaves. It reads
 * ports from its input, and cuts itself off from their nodes with Artery's test mode. A negative port restores the link.
 */
final class RecordedNode<P extends RoundProcess<?, ?>> implements Probe<P> {
    private static final Codec<Event> EVENTS = Codec.of(Event.class);
    private static final Pattern LINE = Pattern.compile("round (\\d+) (\\w+) (\\w+);");

    private sealed interface Event {}

    private record Entered(int round) implements Event {}

    private record Closed(int round, PidSet heardOf, Cause cause) implements Event {}

    private record Output(int round, String value) implements Event {}

    private final Protocol<P> protocol;
    private final Codec<Object[]> states;
    private final StringBuilder turn = new StringBuilder();

    RecordedNode(Protocol<P> protocol) {
        this.protocol = protocol;
        this.states = Codec.ofStates(protocol, String.class);
    }

    public static void main(String[] args) throws ReflectiveOperationException {
        new RecordedNode<>(Protocol.of(Class.forName("org.example.MyLastVoting"), Map.of()))
                .run(Integer.parseInt(args[0]));
        Runtime.getRuntime().halt(0);
    }

    private void run(int process) throws ReflectiveOperationException {
        ActorSystem<?> system = (ActorSystem<?>) Class.forName("org.example.ClusterNode")
                .getMethod("start", MemberBehavior.class, int.class)
                .invoke(null, MemberBehavior.ofAny(protocol).probe(this), process);
        var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) system.classicSystem()).provider();
        Scanner ports = new Scanner(System.in, StandardCharsets.US_ASCII);
        while (ports.hasNextInt()) {
            int port = ports.nextInt();
            Address other = new Address("akka", system.name(), "127.0.0.1", Math.abs(port));
            ThrottleMode mode = port > 0 ? Blackhole.getInstance() : Unthrottled.getInstance();
            provider.transport().managementCommand(new SetThrottle(other, Direction.Both$.MODULE$, mode));
        }
    }

    @Override
    public Faults faults() {
        return Faults.seeded(0);
    }

    @Override
    public long seed() {
        return 0;
    }

    @Override
    public RunObserver<P> observer(long instance) {
        return new RunObserver<>() {
            @Override
            public void started(Pid p, P process) {
                resumed(p, 0, process);
            }

            @Override
            public void resumed(Pid p, int round, P process) {
                add(instance, new Entered(round), state(process));
            }

            @Override
            public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
                add(instance, new Closed(round, heardOf, cause), state(process));
            }

            @Override
            public void output(Pid p, int round, Object value) {
                add(instance, new Output(round, (String) value), "none");
            }
        };
    }

    private String state(P process) {
        return HexFormat.of().formatHex(states.bytes(protocol.fields().values(process)));
    }

    private void add(long instance, Event event, String state) {
        turn.append("round " + instance + " " + HexFormat.of().formatHex(EVENTS.bytes(event)) + " " + state + ";");
    }

    @Override
    public void flush(long posted, Counters.Counts counts) {
        if (!turn.isEmpty()) {
            System.out.println(turn + " end");
            turn.setLength(0);
        }
    }

    /** Tells observers the rounds in a node's output. A turn that a kill has cut short is left out. */
    void read(String output, Pid p, LongFunction<RunObserver<P>> observers) {
        P process = protocol.make();
        output.lines()
                .filter(line -> line.endsWith(" end"))
                .flatMap(line -> LINE.matcher(line).results())
                .forEach(it -> {
                    RunObserver<P> observer = observers.apply(Long.parseLong(it.group(1)));
                    Event event = EVENTS.read(bytes(it.group(2)));
                    if (event instanceof Output result) {
                        observer.output(p, result.round(), result.value());
                        return;
                    }
                    protocol.fields().restore(process, states.read(bytes(it.group(3))));
                    if (event instanceof Closed closed) {
                        observer.closed(p, closed.round(), closed.heardOf(), closed.cause(), process);
                    } else {
                        observer.resumed(p, ((Entered) event).round(), process);
                    }
                });
    }

    private static ByteReader bytes(String hex) {
        return ByteReader.ofOwn(HexFormat.of().parseHex(hex));
    }
}
