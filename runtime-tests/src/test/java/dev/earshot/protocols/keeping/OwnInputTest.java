package dev.earshot.protocols.keeping;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.OrderedUpdates;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each process checks its own input, in every engine. */
@Timeout(600)
class OwnInputTest {
    @TempDir
    Path folder;

    record Nominees(List<Pid> all) {}

    @Test
    void no_engine_takes_an_input_that_no_proof_covers() throws IOException {
        Protocol<LastVoting<Nominees>> protocol = Protocol.of(LastVoting<Nominees>::new);
        RoundPolicy policy = RoundPolicy.timeout(Duration.ofMillis(10));
        try (var members = new FolderGroup<>(folder, 1, LastVoting<Nominees>::new, Nominees.class).startAll();
                Group<Nominees, Nominees> group = Group.of(1, protocol).start()) {
            Map<String, Consumer<Nominees>> engines = Map.of(
                    "lock-step", input -> Lockstep.start(protocol, List.of(input)),
                    "simulation",
                            input -> Episode.start(
                                    new Simulation<>(protocol, 1, policy, Faults.seeded(0), 0),
                                    protocol,
                                    1,
                                    List.of(input)),
                    "group",
                            input -> group.propose(List.of(input))
                                    .toCompletableFuture()
                                    .join(),
                    "member", input -> members.decide(1, input),
                    "input from a peer",
                            input -> new OrderedUpdates<>(protocol)
                                    .init(
                                            protocol.host(
                                                    1,
                                                    Pid.of(0),
                                                    ProcessHost.Coordinators.rotating(1),
                                                    ProcessHost.Coins.none()),
                                            input));

            engines.forEach((name, engine) -> {
                assertThatThrownBy(() -> engine.accept(new Nominees(List.of(Pid.of(7)))), name)
                        .hasMessageContaining("the input of p0, Nominees[all=[p7]], is about a process outside p0..p0");
                assertThatThrownBy(() -> engine.accept(new Nominees(Arrays.asList(Pid.of(0), null))), name)
                        .hasMessageContaining("the input of p0, Nominees[all=[p0, -]], holds null");
                assertThatThrownBy(
                                () -> engine.accept(new Nominees(List.copyOf(Collections.nCopies(100, Pid.of(7))))),
                                name)
                        .hasMessageContaining("the input of p0, a large Nominees, is about a process outside");
                engine.accept(new Nominees(List.of(Pid.of(0))));
            });
        }
    }

    record Weights(PidMap<Integer> each) {}

    @Test
    void a_map_for_a_larger_group_is_about_processes_outside() {
        Protocol<LastVoting<Weights>> protocol = Protocol.of(LastVoting<Weights>::new);

        Lockstep.start(protocol, List.of(new Weights(PidMap.of(1, q -> 0))));
        assertThatThrownBy(() -> Lockstep.start(protocol, List.of(new Weights(PidMap.of(2, q -> 0)))))
                .hasMessageContaining("is about a process outside p0..p0");
    }
}
