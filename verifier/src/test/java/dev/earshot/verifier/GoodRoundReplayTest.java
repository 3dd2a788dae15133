package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ThrowingClaimsTest.Sure;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GoodRoundReplayTest {
    @Tag("medium")
    @Test
    void the_counterexample_to_a_good_round_replays() {
        Protocol<Sure> protocol = Protocol.of(
                Sure::new,
                spec -> spec.termination("termination")
                        .when(PerRound.complete())
                        .then("sure", g -> g.forAll(p -> p.isSure)));

        Report report = ToyBudget.verifier(50).verify(protocol);

        assertThat(report.claims().get(0).verdict()).isInstanceOfSatisfying(Verdict.NotInductive.class, verdict -> {
            Trace step = verdict.step();
            assertThat(Trace.execute(protocol, step.schedule(), "sure").violation())
                    .isPresent()
                    .isEqualTo(step.violation());
        });
    }

    @Test
    void a_run_is_replayed_for_one_claim_though_the_start_of_a_termination_throws() {
        Protocol<Sure> protocol = Protocol.of(Sure::new, spec -> {
            spec.property("unsure", g -> g.none(p -> p.isSure));
            spec.termination("termination")
                    .from("decided for true", g -> g.forAll(Sure::decision))
                    .then("sure", g -> g.forAll(p -> p.isSure));
        });
        Schedule schedule = new Schedule(
                Sure.class.getName(), Map.of(), List.of(true), List.of(), List.of(), List.of(HeardOfSets.complete(1)));

        assertThat(Trace.execute(protocol, schedule, "unsure").violation())
                .hasValueSatisfying(violation -> assertThat(violation.claim()).isEqualTo("unsure"));
    }
}
