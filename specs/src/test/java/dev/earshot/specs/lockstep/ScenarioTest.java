package dev.earshot.specs.lockstep;

import static dev.earshot.specs.lockstep.Scenario.heard;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ScenarioTest {
    /** Takes the coordinator's value if it arrives, and then decides. So a lost message breaks agreement. */
    static final class Follow extends DecidingProcess<Integer, Integer> {
        int x;
        boolean lucky;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Propose(), new Decide());
        }

        final class Propose extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (id().equals(rotating(phase()))) {
                    out.broadcast(x);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {
                lucky = x == 7 && coin();
                if (!in.isEmpty()) {
                    x = in.from(rotating(phase()));
                }
            }
        }

        final class Decide extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                if (x < 0) {
                    throw new IllegalStateException("negative");
                }
                decide(x);
            }
        }

        static final class Claims implements Specification<Follow> {
            @Override
            public void specify(Spec<Follow> spec) {
                spec.invariant("small", g -> g.forAll(p -> p.x < 100));
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    private static Scenario<Follow> scenario() {
        return Scenario.of(Follow::new);
    }

    @Test
    void a_false_claim_fails_with_the_table() {
        Scenario<Follow> run = scenario().inputs(1, 2).round(heard(0), heard());

        assertThatThrownBy(() -> run.roundsWithoutLoss(1))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("\"agreement\" breaks in round 2 (ScenarioTest.java:")
                .hasMessageEndingWith("""
                  round |  p0                      |  p1
                  init  |  x=1                     |  x=2
                    1   |  heard {0}               |  heard {}
                    2   |  heard {0,1}  decision=1 |  heard {0,1}  decision=2
                """);
    }

    @Test
    void claims_are_checked_at_the_start_unless_they_are_left_out() {
        assertThatThrownBy(() -> scenario().inputs(100)).hasMessageStartingWith("\"small\" breaks at the start");
        assertThatThrownBy(() -> scenario()
                        .checkOnly("agreement")
                        .inputs(100, 1)
                        .round(heard(), heard())
                        .roundsWithoutLoss(1))
                .hasMessageStartingWith("\"agreement\" breaks");
    }

    @Test
    void each_assertion_passes_and_fails() {
        Scenario<Follow> run = scenario().coordinators(1).inputs(1, 2).assertNoOutput(0);
        assertThatThrownBy(() -> run.assertOutput(0, 2))
                .hasMessage("p0 should have the output 2, but has none\n" + run);

        run.roundsWithoutLoss(2).assertOutput(0, 2).assertState("all hold 2", g -> g.forAll(p -> p.x == 2));

        assertThatThrownBy(() -> run.assertOutput(0, 1)).hasMessage("p0 should have the output 1, but has 2\n" + run);
        assertThatThrownBy(() -> run.assertNoOutput(1)).hasMessage("p1 should have no output, but has 2\n" + run);
        assertThatThrownBy(() -> run.assertState("one holds 1", g -> g.exists(p -> p.x == 1)))
                .hasMessage("\"one holds 1\" is false\n" + run);
    }

    @Test
    void coins_fall_as_given() {
        for (boolean side : List.of(true, false)) {
            assertThat(scenario()
                            .coins(new RecordedCoins.Toss(0, Pid.of(0), side))
                            .inputs(7)
                            .roundsWithoutLoss(1)
                            .process(0)
                            .lucky)
                    .isEqualTo(side);
        }
    }

    @Test
    void code_that_throws_ends_the_run() {
        Scenario<Follow> run = scenario().inputs(-1);

        assertThatThrownBy(() -> run.roundsWithoutLoss(2))
                .hasMessageStartingWith("\"definedness\" breaks in round 2")
                .hasRootCauseMessage("negative");
        assertThatThrownBy(() -> run.roundsWithoutLoss(1))
                .hasMessage("the run cannot go on, since the code threw in round 2");
    }

    @Test
    void a_failure_names_the_assumption_that_the_script_breaks() {
        Protocol<Follow> assuming = Protocol.of(Follow::new, spec -> {
            new Follow.Claims().specify(spec);
            spec.given("equal", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)));
        });

        assertThatThrownBy(() -> Scenario.of(assuming)
                        .inputs(1, 2)
                        .round(heard(), heard())
                        .roundsWithoutLoss(1))
                .hasMessageContaining("violates the precondition \"equal\"");
    }

    @Test
    void an_isolated_process_runs_on_given_fields_and_messages() {
        Scenario<Follow> run = scenario().inputs(1, 2);
        IsolatedProcess<Follow> p1 = run.isolate(1);
        p1.process().x = 5;

        assertThat(p1.send()).isEmpty();
        assertThat(p1.moveTo(2).send()).isEqualTo(Map.of(0, 5, 1, 5));
        assertThat(p1.update(Map.of(1, 9)).update(Map.of()).output()).isEqualTo(Optional.of(9));
        assertThat(run.process(1).x).isEqualTo(2);
    }

    @Test
    void a_slip_in_the_script_is_named() {
        Scenario<Follow> run = scenario().inputs(1, 2);

        assertThatThrownBy(() -> scenario().round(heard())).hasMessageContaining("call inputs(...) first");
        assertThatThrownBy(() -> scenario().checkOnly("agree"))
                .hasMessage("Follow has no claim \"agree\"; its claims are [small, agreement]");
        assertThatThrownBy(() -> scenario().checkOnly("small: typo")).hasMessageContaining("has no claim");
        assertThatThrownBy(() -> run.coordinators(1)).hasMessageContaining("comes too late");
        assertThatThrownBy(() -> run.round(heard(0)))
                .hasMessage("a round of 2 processes needs one heard-of set for each, and has 1");
        assertThatThrownBy(() -> run.round(heard(2), heard())).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> run.process(2)).hasMessage("there is no process 2 in a group of 2; they count from 0");
        assertThatThrownBy(() -> run.isolate(0).update(Map.of(0, true)))
                .hasMessageContaining("is not of the type of round Propose");
    }
}
