package dev.earshot.protocols.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.codec.AliasCodec;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.values.ValueCopier;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dseeds.first} and {@code -Dseeds.count} choose other protocols for the heavy tests. */
class StateLawsTest {
    private static final int ROUNDS = 8;
    private static final String REFUSED = "refused";

    @TempDir
    Path folder;

    /** What is done to a process between its steps. */
    enum Engine {
        /** Nothing: this is what the code means in Java. */
        JAVA,
        PLAIN,
        /** The state and the message go through bytes, and a new process takes over. */
        STORED,
        /** The mutant: the same, without the aliases. */
        STORED_AS_TREE
    }

    private Map<Long, Protocol<?>> protocols(long first, int count) throws Exception {
        List<Path> sources = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            sources.add(Files.writeString(folder.resolve(StateSource.name(seed) + ".java"), StateSource.of(seed)));
        }
        ClassLoader classes = Compilers.javac(sources, folder);
        Map<Long, Protocol<?>> protocols = new TreeMap<>();
        for (long seed = first; seed < first + count; seed++) {
            protocols.put(seed, Protocol.of(classes.loadClass(StateSource.name(seed)), Map.of()));
        }
        return protocols;
    }

    /** The states of a process that hears itself, and how the run ends if it does so early. */
    private static <P extends RoundProcess<?, ?>> List<String> run(Protocol<P> protocol, Engine engine) {
        Coordinators turns = Coordinators.rotating(1);
        ProcessHost<P> host = engine == Engine.JAVA
                ? ProcessHost.bind(protocol.make(), 1, Pid.of(0), turns, Coins.none())
                : protocol.host(1, Pid.of(0), turns, Coins.none());
        boolean isStored = engine == Engine.STORED || engine == Engine.STORED_AS_TREE;
        List<String> states = new ArrayList<>();
        try {
            host.init(1);
            for (int round = 0; round < ROUNDS; round++) {
                host = isStored ? restarted(protocol, host, engine == Engine.STORED) : host;
                Outgoing<Object> out = new Outgoing<>(1);
                host.send(out);
                Incoming<Object> in = new Incoming<>(1);
                in.put(0, isStored ? carried(protocol, round, out.to(0)) : ValueCopier.copyOf(out.to(0)));
                host.update(in.mailbox());
                states.add(protocol.fields().print(host.process()));
            }
        } catch (ProtocolException e) {
            states.add(REFUSED);
        } catch (RuntimeException e) {
            states.add(e.getClass().getName());
        }
        return states;
    }

    private static <P extends RoundProcess<?, ?>> ProcessHost<P> restarted(
            Protocol<P> protocol, ProcessHost<P> host, boolean keepsAliases) {
        Codec<Object[]> codec = Codec.ofStates(protocol, Integer.class);
        Object[] state = protocol.fields().values(host.process());
        ByteWriter out = new ByteWriter();
        codec.write(state, out);
        if (keepsAliases) {
            AliasCodec.write(state, out);
        }
        ByteReader in = ByteReader.ofOwn(out.take());
        ProcessHost<P> again = protocol.host(1, Pid.of(0), Coordinators.rotating(1), Coins.none());
        protocol.fields().restore(again.process(), AliasCodec.read(codec.read(in), in));
        again.moveTo(host.round());
        return again;
    }

    private static Object carried(Protocol<?> protocol, int round, Object message) {
        MessageCodec codec = MessageCodec.of(protocol);
        ByteWriter out = new ByteWriter();
        codec.write(round, message, out);
        return codec.read(round, new ByteReader(out.take()));
    }

    private void assertOneMeaning(long first, int count) throws Exception {
        int whole = 0;
        int refused = 0;
        int caught = 0;
        for (var each : protocols(first, count).entrySet()) {
            String source = StateSource.of(each.getKey());
            List<String> plain = run(each.getValue(), Engine.PLAIN);

            assertThat(run(each.getValue(), Engine.STORED)).as(source).isEqualTo(plain);
            if (plain.contains(REFUSED)) {
                refused++;
                assertThat(source).containsPattern("(a|\\(array\\))\\.subList|m\\.keySet|z\\.headMap|sorted\\.headSet");
            } else {
                assertThat(plain).as(source).isEqualTo(run(each.getValue(), Engine.JAVA));
            }
            whole += plain.size() == ROUNDS ? 1 : 0;
            caught += run(each.getValue(), Engine.STORED_AS_TREE).equals(plain) ? 0 : 1;
        }

        assertThat(3 * whole).isGreaterThan(count);
        assertThat(refused).isPositive();
        assertThat(caught).isPositive();
    }

    @Tag("medium")
    @Test
    void a_run_that_is_stored_and_restored_after_every_step_equals_the_plain_run() throws Exception {
        assertOneMeaning(0, 60);
    }

    @Tag("heavy")
    @Test
    void so_do_many_more() throws Exception {
        assertOneMeaning(Long.getLong("seeds.first", 100), Integer.getInteger("seeds.count", 1000));
    }

    private static <P extends RoundProcess<?, ?>> void assertSurvivesRestarts(Protocol<P> protocol) {
        Delay delay = Delay.of(Duration.ofMillis(1));
        Simulation<P> simulation = new Simulation<>(
                protocol,
                3,
                RoundPolicy.timeout(Duration.ofMillis(10)),
                Faults.seeded(1).delay(delay).journals(delay),
                1);
        for (long millis = 3; millis < 20; millis += 6) {
            simulation.at(TimeUnit.MILLISECONDS.toNanos(millis), () -> simulation.crash(0));
            simulation.at(TimeUnit.MILLISECONDS.toNanos(millis + 1), () -> simulation.restart(0));
        }
        Episode<P> episode = Episode.start(simulation, protocol, 1, List.of(1, 0, 1));
        while (simulation.advance(TimeUnit.SECONDS.toNanos(2))) {
            assertThat(episode.failure()).isEmpty();
        }
        episode.finish();

        assertThat(episode.result(0)).isPresent();
        assertThat(episode.broken()).isEmpty();
    }

    private static void assertRunsEverywhere(Protocol<?> protocol) {
        assertThat(run(protocol, Engine.STORED)).hasSize(ROUNDS).isEqualTo(run(protocol, Engine.JAVA));
        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2).withRounds(6)))
                .isNotInstanceOf(Exploration.Refuted.class);
        assertSurvivesRestarts(protocol);
        try (Group<Object, Object> group =
                Group.ofAny(2, protocol).serialised(Integer.class).start()) {
            assertThat(group.propose(List.of(0, 1)).toCompletableFuture().join().values())
                    .isNotEmpty();
        }
    }

    /** Ends the verification once its proofs have failed, since neither a run nor advice is of use here. */
    private static boolean isProved(Protocol<?> protocol) {
        AtomicReference<Verifier> verifier = new AtomicReference<>();
        Progress untilFailure = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public void refuted(String claim, Trace run) {
                verifier.get().cancel();
            }

            @Override
            public void allDecided(List<Report.ObligationReport> obligations) {
                if (obligations.stream().anyMatch(it -> !it.verdict().isGood())) {
                    verifier.get().cancel();
                }
            }
        };
        verifier.set(new Verifier(ToyBudget.options(20), untilFailure, Reader.create()).inferring(false));
        return verifier.get().verify(protocol).exitCode() == 0;
    }

    private void assertProvedRuns(long first, int count, int wanted) throws Exception {
        int proved = 0;
        for (var each : protocols(first, count).entrySet()) {
            Protocol<?> protocol = each.getValue();
            try {
                if (proved < wanted && Reader.create().read(protocol).system().isPresent() && isProved(protocol)) {
                    proved++;
                    assertRunsEverywhere(protocol);
                }
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(StateSource.of(each.getKey()), e);
            }
        }

        assertThat(proved).isGreaterThanOrEqualTo(Math.min(wanted, count / 20));
    }

    @Tag("heavy")
    @Test
    void what_is_proved_runs_in_every_engine() throws Exception {
        assertProvedRuns(0, 40, 2);
    }

    @Tag("heavy")
    @Test
    void so_does_much_more_of_it() throws Exception {
        assertProvedRuns(Long.getLong("seeds.first", 100), Integer.getInteger("seeds.count", 40), Integer.MAX_VALUE);
    }

    @Test
    void an_alias_survives_the_restart_of_a_process() {
        assertSurvivesRestarts(Protocol.of(Queued::new));
    }
}
