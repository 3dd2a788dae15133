package dev.earshot.protocols.keeping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Decisions.Outcome;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.client.Client;
import dev.earshot.runtime.node.Member;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A result counts, however a member has come by it. */
@Timeout(600)
class RepeatedProposalTest {
    @TempDir
    Path folder;

    @Test
    void a_client_that_proposes_again_gets_the_remembered_result() throws IOException, InterruptedException {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 1, ""));
        try (var member = Member.of(LastVoting<Integer>::new).firstStart(true).join(group, "p0")) {
            assertThat(member.propose(1, 7).toCompletableFuture().join()).isEqualTo(7);
        }
        var settings = new Client.Settings(Integer.class, PidSet.all(1), 0, Duration.ofMinutes(1), false);
        try (var member = Member.of(LastVoting<Integer>::new).join(group, "p0");
                Client client = Client.connect(group, Protocol.of(LastVoting<Integer>::new), settings)) {
            Decisions<Object> again =
                    client.propose(1, List.of(8)).toCompletableFuture().join();
            assertThat(again.of(Pid.of(0)).learnedFrom()).isPresent();
            assertThat(again.value()).isEqualTo(7);
            assertThat(member.propose(1, 9).toCompletableFuture().join()).isEqualTo(7);
        }
    }

    @Test
    void a_client_refuses_inputs_that_violate_a_condition_together() throws IOException, InterruptedException {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 2, ""));
        Protocol<LastVoting<Integer>> protocol = Protocol.of(
                LastVoting<Integer>::new, spec -> spec.given("three processes", g -> g.count(p -> true) == 3));
        var settings = new Client.Settings(Integer.class, PidSet.all(2), 0, Duration.ZERO, false);

        try (Client client = Client.connect(group, protocol, settings)) {
            assertThatThrownBy(() -> client.propose(1, List.of(7, 8)))
                    .hasMessage("the inputs 7,8 of LastVoting violate the precondition \"three processes\","
                            + " so the claims do not cover such a run");
        }
    }

    @Test
    void a_remembered_result_that_differs_is_not_hidden() {
        Outcome<Integer> own = new Outcome<>(Optional.of(7), 3, Optional.empty(), Optional.empty());
        Outcome<Integer> remembered = new Outcome<>(Optional.of(8), -1, Optional.of(Pid.of(1)), Optional.empty());
        Decisions<Integer> decisions = Decisions.of(1, List.of(own, remembered, Outcome.none()), Optional.empty());
        assertThatThrownBy(decisions::value).hasMessage("instance 1 has different results [7, 8]");
    }
}
