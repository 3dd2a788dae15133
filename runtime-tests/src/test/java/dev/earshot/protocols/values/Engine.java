package dev.earshot.protocols.values;

import akka.actor.typed.ActorSystem;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.akka.GroupBuilder;
import dev.earshot.runtime.codec.AliasCodec;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.itf.ItfWriter;
import dev.earshot.specs.itf.Recording;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The columns of the table. Each gives the outputs of two processes after a round without loss, or throws a refusal. */
enum Engine {
    LOCKSTEP,
    SIMULATION,
    GROUP,
    /** A group that serialises its messages. */
    BYTES,
    /** The input, the state and the result pass through a member's codecs. */
    JOURNAL,
    /** The run is written to a trace, which is replayed. */
    TRACE,
    /** It gives the plain result, unless it refutes {@link ValueRow#CLAIM}. */
    EXPLORE,
    /** It gives the plain result if the verifier can read a class that stores and sends the value. */
    VERIFY,
    /** The mutant: nothing is copied. */
    SHARING;

    private static final HeardOfSets ALL = HeardOfSets.complete(2);

    /**
     * What an engine is to run.
     *
     * @param values the class of its values, if the algorithm is generic
     * @param afterStart changes the inputs, once the engine has taken them
     */
    record Task(Protocol<?> protocol, List<Object> inputs, Class<?> values, Runnable afterStart, String plain) {}

    List<?> run(Task task, ActorSystem<?> system) {
        return switch (this) {
            case LOCKSTEP -> lockstep(task);
            case SIMULATION -> simulation(task.protocol(), task);
            case GROUP -> group(Group.ofAny(2, task.protocol()), task, system);
            case BYTES -> group(Group.ofAny(2, task.protocol()).serialised(task.values()), task, system);
            case JOURNAL -> journal(task.protocol(), task);
            case TRACE -> trace(task);
            case EXPLORE -> explore(task);
            case VERIFY -> read(task);
            case SHARING -> sharing(task);
        };
    }

    private static List<?> lockstep(Task task) {
        Lockstep<?> run = Lockstep.start(task.protocol(), task.inputs());
        task.afterStart().run();
        run.step(ALL);
        run.refuseSharing();
        return outputs(run);
    }

    private static List<?> outputs(Lockstep<?> run) {
        return Stream.of(0, 1).map(p -> run.output(Pid.of(p)).orElseThrow()).toList();
    }

    private static <P extends RoundProcess<?, ?>> List<?> simulation(Protocol<P> protocol, Task task) {
        var world = new Simulation<>(protocol, 2, RoundPolicy.timeout(Duration.ofMillis(10)), Faults.seeded(0), 0);
        Episode<P> episode = Episode.start(world, protocol, 1, task.inputs());
        task.afterStart().run();
        boolean goesOn = true;
        while (goesOn && !episode.isOver()) {
            goesOn = world.advance(Duration.ofSeconds(1).toNanos());
        }
        episode.finish();
        episode.failure().ifPresent(failure -> {
            throw failure;
        });
        episode.broken()
                .filter(run -> !run.violation().claim().equals(ValueRow.CLAIM))
                .ifPresent(run -> {
                    throw new AssertionError(run.report());
                });
        return Stream.of(0, 1).map(p -> episode.result(p).orElseThrow().value()).toList();
    }

    private static List<?> group(GroupBuilder<Object, Object> builder, Task task, ActorSystem<?> system) {
        try (Group<Object, Object> group =
                builder.timeout(Duration.ofMinutes(1)).start(system)) {
            var decisions = group.propose(task.inputs()).toCompletableFuture();
            task.afterStart().run();
            return decisions.join().outcomes().stream()
                    .map(it -> it.value().orElseThrow(() -> it.failure().orElseThrow()))
                    .toList();
        }
    }

    private static <P extends RoundProcess<?, ?>> List<?> journal(Protocol<P> protocol, Task task) {
        Codec<Object[]> states = Codec.ofStates(protocol, task.values());
        ProcessHost<P> host = protocol.host(2, Pid.of(0), Coordinators.rotating(2), Coins.none());
        Object input = protocol.inputs().copy(task.inputs().get(0), 0);
        protocol.inputs().require(input, 0, 2);
        host.init(carried(Codec.ofInputs(protocol, task.values()), input));
        Object[] state = protocol.fields().values(host.process());
        ByteWriter out = new ByteWriter();
        states.writeForOthers(state, out);
        AliasCodec.write(state, out);
        ByteReader in = new ByteReader(out.take());
        ProcessHost<P> restarted = protocol.host(2, Pid.of(0), Coordinators.rotating(2), Coins.none());
        protocol.fields().restore(restarted.process(), AliasCodec.read(states.read(in), in));
        step(List.of(restarted));
        return List.of(carried(
                Codec.ofOutputs(protocol, task.values()), restarted.output().orElseThrow()));
    }

    private static Object carried(Codec<Object> codec, Object value) {
        return codec.read(new ByteReader(codec.bytes(value)));
    }

    /** All hear only the first. */
    private static void step(List<? extends ProcessHost<?>> hosts) {
        Outbox.Outgoing<Object> out = new Outbox.Outgoing<>(2);
        hosts.get(0).send(out);
        Mailbox.Incoming<Object> in = new Mailbox.Incoming<>(2);
        in.put(0, out.to(0));
        hosts.forEach(host -> host.update(in.mailbox()));
    }

    private static List<?> trace(Task task) {
        Protocol<?> protocol = task.protocol();
        var schedule =
                new Schedule(protocol.type().getName(), Map.of(), task.inputs(), List.of(), List.of(), List.of(ALL));
        Recording read = ItfFile.parse("a trace", ItfWriter.write(protocol, Trace.execute(protocol, schedule)))
                .decode(protocol, task.values().getClassLoader());
        read.firstDifference(Trace.execute(protocol, read.schedule())).ifPresent(difference -> {
            throw new AssertionError("the replay differs: " + difference);
        });
        return outputs(read.schedule().execute(protocol));
    }

    private static List<?> explore(Task task) {
        Exploration answer = Explorer.explore(
                task.protocol(),
                ExplorationOptions.of(2).withValues(1).withRounds(2).withThreads(1));
        return List.of(answer instanceof Exploration.Refuted ? "a refutation" : task.plain());
    }

    private static List<?> read(Task task) {
        Reader.create().read(task.protocol()).refusals().stream().findFirst().ifPresent(refusal -> {
            throw new ProtocolException(refusal.toString());
        });
        return List.of(task.plain());
    }

    private static List<?> sharing(Task task) {
        List<? extends ProcessHost<?>> hosts = Stream.of(0, 1)
                .map(p ->
                        ProcessHost.bind(task.protocol().make(), 2, Pid.of(p), Coordinators.rotating(2), Coins.none()))
                .toList();
        hosts.forEach(host -> host.init(task.inputs().get(0)));
        task.afterStart().run();
        step(hosts);
        return hosts.stream().map(host -> host.output().orElseThrow()).toList();
    }
}
