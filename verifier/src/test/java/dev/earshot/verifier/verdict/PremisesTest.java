package dev.earshot.verifier.verdict;

import static dev.earshot.verifier.verdict.QuickVerification.claim;
import static dev.earshot.verifier.verdict.QuickVerification.verified;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.verdict.Toys.Echo;
import dev.earshot.verifier.verdict.Toys.PutsOutAmongThree;
import dev.earshot.verifier.verdict.Toys.SendsAmongThree;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Proofs use no premise that a run need not meet, and runs refute only within the premises. */
class PremisesTest {
    private static <P extends Echo> void threeAreHeard(Spec<P> spec) {
        spec.assume("all hear of three", g -> g.forAll(p -> g.heardCount(p) >= 3));
    }

    @Tag("medium")
    @Test
    void send_and_output_are_not_defined_by_an_assumption_that_their_group_cannot_meet() {
        assertUndefined(Protocol.of(() -> new SendsAmongThree(0), PremisesTest::threeAreHeard));
        assertUndefined(Protocol.of(() -> new PutsOutAmongThree(0), PremisesTest::threeAreHeard));
    }

    private static <P extends Echo> void assertUndefined(Protocol<P> protocol) {
        Verdict verdict = claim(verified(protocol), Obligations.DEFINEDNESS).verdict();

        assertThat(verdict).isInstanceOfSatisfying(Verdict.Refuted.class, refuted -> {
            Schedule run = refuted.trace().schedule();
            assertThat(run.n()).isEqualTo(1);
            assertThat(run.brokenAssumption(protocol, protocol.spec().assumptions()))
                    .isEmpty();
        });
    }

    private static Protocol<Echo> twoCoordinators() {
        return Protocol.of(() -> new Echo(0), spec -> {
            spec.constrain("two coordinators", p -> !p.rotating(0).equals(p.rotating(1)));
            spec.invariant("they differ", g -> g.forAll(p -> !p.rotating(0).equals(p.rotating(1))));
        });
    }

    @Tag("medium")
    @Test
    void coordinators_that_break_a_constraint_refute_nothing() {
        Protocol<Echo> protocol = twoCoordinators();

        Exploration explored = Explorer.explore(protocol, ExplorationOptions.of(3));

        assertThat(explored).isInstanceOf(Exploration.Holds.class);
        assertThat(explored.strength()).isEqualTo("EXPLORED n=3 values=2 coordinators=turns");
        assertThat(Sampler.of(protocol, 2).runs(100).sample().failure()).isEmpty();
        assertThat(verified(protocol).exitCode()).isZero();
    }

    @Test
    void a_run_with_such_coordinators_is_outside_the_specification() {
        Protocol<Echo> protocol = twoCoordinators();
        Schedule run = new Schedule(
                Echo.class.getName(),
                Map.of("f", 0),
                List.of(false, false),
                List.of(Pid.of(1), Pid.of(1)),
                List.of(),
                List.of(HeardOfSets.complete(2)));

        assertThat(Trace.execute(protocol, run).violation()).isPresent();
        assertThat(run.brokenAssumption(protocol, List.of()))
                .contains("the run breaks the constraint two coordinators (n = 2, f = 0)");
    }

    @Test
    void a_constraint_must_hold_of_every_process() {
        Protocol<Echo> protocol = Protocol.of(() -> new Echo(0), spec -> {
            spec.constrain("one of the first two", p -> p.position() < 2);
            spec.invariant("at most two", g -> g.n() <= 2);
        });

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))).isInstanceOf(Exploration.Holds.class);
        assertThatThrownBy(() -> Explorer.explore(protocol, ExplorationOptions.of(3)))
                .hasMessage("Echo cannot run as asked: it requires one of the first two (n = 3, f = 0)");
    }

    @Test
    void a_constraint_on_the_state_is_refused_where_a_run_that_breaks_it_would_refute() {
        Protocol<Echo> protocol = Protocol.of(() -> new Echo(0), spec -> {
            spec.constrain("lowered", p -> !p.raised);
            spec.invariant("none is raised", g -> g.none(p -> p.raised));
        });

        assertThatThrownBy(() -> Explorer.explore(protocol, ExplorationOptions.of(2)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageMatching(
                        "the constraint \"lowered\" at PremisesTest.java:\\d+ becomes false during a run; .*");
        assertThatThrownBy(() -> Sampler.of(protocol, 2).runs(100).sample()).hasMessageContaining("\"lowered\"");
    }

    /** Waits for n - f, and assumes that so many fewer than that arrive unaltered. */
    private static Protocol<Echo> waitingAmongLiars(int fewerPerLiar) {
        return Protocol.of(() -> new Echo(1), spec -> {
            spec.constrain("0 <= 3f < n", p -> 0 <= p.f && 3 * p.f < p.n());
            spec.given("none is raised", g -> g.none(p -> p.raised));
            spec.assume(ValueFaults.atMostAltered(p -> p.f));
            spec.assume(
                    "enough are safe", g -> g.forAll(p -> g.safelyHeardCount(p) >= g.n() - p.f - fewerPerLiar * p.f));
            spec.enforce("n - f are heard of", (p, heard) -> heard >= p.n() - p.f);
            spec.invariant("liars raise no flag", g -> g.none(p -> p.raised));
        });
    }

    @Tag("medium")
    @Test
    void waiting_among_liars_implies_an_assumption_given_the_limit_on_lies() {
        Protocol<Echo> protocol = waitingAmongLiars(1);

        Report report = verified(protocol);

        assertThat(report.exitCode()).isZero();
        assertThat(claim(report, "enough are safe").holdsIf())
                .isEqualTo("at-most-altered(alpha); rounds wait until \"n - f are heard of\"");
        assertThat(protocol.spec().synchrony()).isEqualTo(Spec.Synchrony.WAITING);
    }

    @Tag("medium")
    @Test
    void no_waiting_makes_the_messages_unaltered() {
        Verdict verdict =
                claim(verified(waitingAmongLiars(0)), "enough are safe").verdict();

        assertThat(verdict)
                .isInstanceOfSatisfying(
                        Verdict.Refuted.class,
                        refuted -> assertThat(refuted.trace()
                                        .schedule()
                                        .rounds()
                                        .get(0)
                                        .altered())
                                .isNotEmpty());
    }
}
