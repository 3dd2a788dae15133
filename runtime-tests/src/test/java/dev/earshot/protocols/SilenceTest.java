package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLedVoting;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An algorithm that waits until it has heard of a majority, though only a coordinator sends: what is proved of it is what happens. */
class SilenceTest {
    private static final Protocol<ToyLedVoting> PROTOCOL = Protocol.of(ToyLedVoting::new);
    private static final List<Integer> INPUTS = List.of(3, 1, 2);

    @Tag("medium")
    @Test
    void it_is_proved_to_terminate() {
        assertThat(new Verifier().verify(PROTOCOL).claims())
                .filteredOn(claim -> claim.kind().equals("termination"))
                .singleElement()
                .satisfies(claim -> assertThat(claim.verdict()).isInstanceOf(Verdict.Proved.class));
    }

    @Tag("medium")
    @Test
    void it_decides_on_akka() {
        try (Group<Integer, Integer> group =
                Group.of(3, PROTOCOL).recorded().watched().start()) {
            Decisions<Integer> decisions =
                    group.propose(INPUTS).toCompletableFuture().join();

            assertThat(decisions.value()).isEqualTo(3);
            Conformance.check(PROTOCOL, decisions.record().orElseThrow(), "a run on Akka");
        }
    }

    @Test
    void it_decides_in_virtual_time_and_hears_of_a_majority_in_every_round() {
        Simulation<ToyLedVoting> simulation =
                new Simulation<>(PROTOCOL, 3, RoundPolicy.timeout(Duration.ofMillis(10)), Faults.seeded(0), 0);
        Episode<ToyLedVoting> episode = Episode.start(simulation, PROTOCOL, 1, INPUTS);
        while (!episode.isOver()) {
            assertThat(simulation.advance(1_000_000_000)).isTrue();
        }

        for (int p = 0; p < 3; p++) {
            assertThat(episode.result(p))
                    .hasValueSatisfying(it -> assertThat(it.value()).isEqualTo(3));
        }
        RunRecord record = episode.record();
        Conformance.check(PROTOCOL, record, "a simulated run");
        assertThat(record.processes())
                .allSatisfy(line -> assertThat(line.rounds())
                        .extracting(RunRecord.Closed::heardOf)
                        .isNotEmpty()
                        .allSatisfy(heard -> assertThat(heard.size()).isIn(2, 3)));
    }
}
