package dev.earshot.verifier.refute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyBenOr;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyUniformVoting;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.refute.SampledRuns.Stage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SampledRunsTest {
    /** Adopts the most frequent of more than 2n/3 - slack values; the slack is 1 from some n on. */
    static final class Lax extends DecidingProcess<Integer, Integer> {
        final int from;
        int x;

        Lax(int from) {
            this.from = from;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (3 * (in.size() + (n() >= from ? 1 : 0)) > 2 * n()) {
                    x = in.smallestMostOften();
                    if (3 * in.countOf(x) > 2 * n()) {
                        decide(x);
                    }
                }
            }
        }
    }

    /** Decides on a quorum that allows for at most one liar, whatever f is. */
    static final class Credulous extends DecidingProcess<Boolean, Boolean> {
        @Parameter("how many may lie")
        final int f;

        boolean x;

        Credulous(int f) {
            this.f = f;
        }

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (!decided() && 2 * in.countOf(x) > n() + Math.min(f, 1)) {
                    decide(x);
                }
            }
        }
    }

    /** Counts the rounds in which it hears of anybody. */
    static final class Counter extends DecidingProcess<Integer, Integer> {
        int count;

        @Override
        protected void init(Integer input) {
            count = 0 / (input + 1);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tick());
        }

        final class Tick extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                count += in.isEmpty() ? 0 : 1;
            }
        }
    }

    private static final Specification<Lax> AGREEMENT = spec -> spec.property("agreement", Consensus.agreement());

    /** The run of the first stage that finds one. */
    private static <P extends RoundProcess<?, ?>> Trace found(Protocol<P> protocol, String claim) {
        Trace run = SampledRuns.search(protocol, Set.of(claim), Stage.BRIEF, () -> false)
                .runs()
                .get(claim);
        return Objects.requireNonNull(
                run != null
                        ? run
                        : SampledRuns.search(protocol, Set.of(claim), Stage.THOROUGH, () -> false)
                                .runs()
                                .get(claim),
                "no run was found");
    }

    @Tag("medium")
    @Test
    void a_threshold_that_is_wrong_from_seven_processes_on_is_refuted_with_seven() {
        Protocol<Lax> protocol = Protocol.of(() -> new Lax(7), AGREEMENT);

        Trace run = found(protocol, "agreement");

        assertThat(run.schedule().n()).isEqualTo(7);
        assertThat(Trace.execute(protocol, run.schedule())).isEqualTo(run);
        assertThat(run.violation()).isPresent();
    }

    @Test
    @Tag("slow")
    void so_is_one_that_is_wrong_from_thirteen_on_and_the_run_is_the_same_each_time() {
        Protocol<Lax> protocol = Protocol.of(() -> new Lax(13), AGREEMENT);

        Trace run = found(protocol, "agreement");

        assertThat(run.schedule().n()).isGreaterThanOrEqualTo(13);
        assertThat(found(protocol, "agreement")).isEqualTo(run);
    }

    @Tag("medium")
    @Test
    void a_parameter_is_taken_to_the_edge_of_its_constraint_and_that_many_lie() {
        Protocol<Credulous> protocol = Protocol.of(() -> new Credulous(0), spec -> {
            spec.constrain("n > 3f", p -> p.f >= 0 && p.n() > 3 * p.f);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property("agreement", Consensus.agreement());
        });

        Trace run = found(protocol, "agreement");

        Protocol<Credulous> instance = protocol.withParameters(run.schedule().parameters());
        assertThat(run.schedule().parameters().get("f")).isGreaterThanOrEqualTo(2);
        assertThat(run.schedule().brokenAssumption(instance, instance.spec().assumptions()))
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void a_state_that_takes_forty_rounds_is_reached_and_the_run_is_shrunk() {
        Protocol<Counter> protocol =
                Protocol.of(Counter::new, spec -> spec.reachable("forty", g -> g.exists(p -> p.count == 40)));

        Trace run = found(protocol, "forty");

        assertThat(run.schedule().rounds()).hasSize(40);
        assertThat(run.schedule().n()).isEqualTo(1);
        assertThat(run.violation()).isEmpty();
    }

    @Tag("medium")
    @Test
    void an_init_that_throws_for_a_negative_input_is_a_run_without_rounds() {
        Trace run = found(Protocol.of(Counter::new), Obligations.DEFINEDNESS);

        assertThat(run.schedule().inputs()).containsExactly(-1);
        assertThat(run.violation().orElseThrow().falsePart()).startsWith("Counter.init of p0 with input -1 threw");
    }

    @Tag("medium")
    @Test
    void good_rounds_that_do_not_suffice_in_a_large_group_refute_the_termination() {
        Protocol<Lax> protocol = Protocol.of(() -> new Lax(99), spec -> {
            spec.constrain("n > 14", p -> p.n() > 14);
            spec.termination("all decide").when(PerRound.complete()).then("at once", Consensus.allDecided());
        });

        Trace run = found(protocol, "all decide");

        assertThat(run.schedule().n()).isEqualTo(15);
        assertThat(run.violation().orElseThrow().claim()).isEqualTo("all decide: at once");
    }

    @Test
    @Tag("slow")
    void a_fault_that_needs_a_second_coordinator_is_found() {
        Trace run = found(Protocol.of(() -> new ToyLastVoting<Integer>(true)), "agreement");

        assertThat(run.schedule().rounds()).hasSize(8);
    }

    @Test
    @Tag("slow")
    void no_run_is_found_against_algorithms_that_are_right_under_their_assumptions() {
        for (Protocol<?> protocol : List.of(
                Protocol.of(() -> new ToyUniformVoting<Integer>()),
                Protocol.of(() -> new ToyBenOr()),
                Protocol.of(() -> new ToyFloodMin(1)).fixed())) {
            SampledRuns.Result result = SampledRuns.search(
                    protocol, Set.of("agreement", "all decide", Obligations.DEFINEDNESS), Stage.BRIEF, () -> false);

            assertThat(result.runs()).isEmpty();
            assertThat(result.searched())
                    .matches(
                            "no violation was found in [\\d,]{3,} random runs with n=[12]\\.\\.(1[3-9]|2\\d|3[0-2]), .*");
        }
    }

    @Test
    void a_cancelled_search_makes_no_run() {
        Protocol<Lax> protocol = Protocol.of(() -> new Lax(1), AGREEMENT);

        assertThat(SampledRuns.search(protocol, Set.of("agreement"), Stage.THOROUGH, () -> true))
                .isEqualTo(new SampledRuns.Result(Map.of(), "no random run could be made", Map.of()));
    }

    @Test
    @Tag("medium")
    void a_claim_that_throws_in_a_run_is_named() {
        Protocol<Lax> protocol = Protocol.of(() -> new Lax(0))
                .withClaims(spec -> spec.property("divides", g -> g.forAll(p -> 0 / (p.n() - 3) == 0)));
        SampledRuns.SamplingFocus few = new SampledRuns.SamplingFocus(2, 3, 2, OptionalInt.empty(), Set.of());

        SampledRuns.Result result =
                SampledRuns.search(protocol, Set.of("divides"), SampledRuns.Stage.BRIEF, few, () -> false);

        assertThat(result.runs()).isEmpty();
        assertThat(result.searched())
                .contains("; but a run with n=3 ended in an error: ", "divides", "ArithmeticException");
    }
}
