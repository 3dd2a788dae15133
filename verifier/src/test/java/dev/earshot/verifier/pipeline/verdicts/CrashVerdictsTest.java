package dev.earshot.verifier.pipeline.verdicts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.search.CrashRuns;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class CrashVerdictsTest {
    /** Decides once it has heard the coordinators of two phases in a row. */
    static final class Twice extends CoordinatedProcess<Integer, Integer> {
        boolean hasHeard;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Beat());
        }

        final class Beat extends FromCoordinator<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (hasHeard && in.has(coord())) {
                    decide(0);
                }
                hasHeard = in.has(coord());
            }
        }
    }

    private static Protocol<Twice> claiming(int times, String crashes) {
        return Protocol.of(
                Twice::new,
                spec -> spec.termination("ends")
                        .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                        .then("all have decided", Consensus.allDecided())
                        .times(times)
                        .tolerates(crashes));
    }

    private static Verdict onCrashes(Report report) {
        return report.claims().stream()
                .filter(it -> it.kind().equals("tolerance"))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private static Report verified(Protocol<?> protocol) {
        return ToyBudget.verifier().inferring(true).verify(protocol);
    }

    @Test
    void two_coordinators_in_a_row_tolerate_fewer_than_half() {
        Report report = verified(claiming(2, "fewer than n/2"));

        assertThat(report.exitCode()).isZero();
        assertThat(onCrashes(report)).isInstanceOf(Verdict.Proved.class);
        assertThat(report.details().liveness().get(0).text())
                .isEqualTo(
                        "the good rounds of \"ends\" tolerate fewer than n/2 crashes, in 2 phases whose coordinators are live");
    }

    @Test
    void a_claim_of_more_crashes_fails_the_verification() {
        Report report = verified(claiming(2, "at most n/2"));

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(((Verdict.Unknown) onCrashes(report)).why()).contains("tolerate fewer than n/2 crashes");
    }

    @Test
    void so_does_an_edit_that_asks_for_a_third_coordinator() {
        assertThat(((Verdict.Unknown) onCrashes(verified(claiming(3, "fewer than n/2")))).why())
                .contains("tolerate fewer than n/3 crashes");
    }

    @Test
    void nothing_is_proved_of_the_crashes_of_a_false_termination() {
        assertThat(onCrashes(verified(claiming(1, "fewer than n/2"))).isGood()).isFalse();
    }

    @Test
    void the_claim_can_be_asked_for_alone() {
        Report report = ToyBudget.verifier()
                .inferring(true)
                .verify(claiming(2, "fewer than n/2"), Set.of("ends, with fewer than n/2 crashes"));

        assertThat(onCrashes(report)).isInstanceOf(Verdict.Proved.class);
    }

    @Test
    void a_bound_names_only_n_and_parameters() {
        assertThatThrownBy(() -> verified(claiming(2, "at most f")))
                .isInstanceOf(ProtocolException.class)
                .hasMessageEndingWith("\"at most f\" may name only n and the parameters of the algorithm");
    }

    @Test
    void the_cross_check_has_a_run_against_one_crash_too_many() {
        Protocol<Twice> protocol = claiming(2, "fewer than n/2");
        GoodPhases<Twice> phases = protocol.spec().terminations().get(0);

        assertThat(CrashRuns.missingGoal(protocol, phases, 4, 1)).isEmpty();
        assertThat(CrashRuns.missingGoal(protocol, phases, 4, 2)).isPresent();
    }
}
