package dev.earshot.verifier.refute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyBallots;
import dev.earshot.verifier.verdict.parameters.SmallestParameters;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Quorums that are wrong only from some size on, in the search that {@code verify} makes even of unread code. */
@NullMarked
@Tag("medium")
class WrongQuorumsTest {
    static final class TwoFPlusOne extends ToyBallots {
        @Parameter("the faults tolerated")
        final int f;

        TwoFPlusOne(int f) {
            this.f = f;
        }

        @Override
        protected int promises() {
            return 2 * f + 1;
        }

        static final class Claims implements Specification<TwoFPlusOne> {
            @Override
            public void specify(Spec<TwoFPlusOne> spec) {
                spec.constrain("n > 3f, f >= 3", p -> p.f >= 3 && p.n() > 3 * p.f);
            }
        }
    }

    static final class Seventeen extends ToyBallots {
        @Override
        protected int promises() {
            return 17;
        }
    }

    static final class Flexible extends ToyBallots {
        @Override
        protected int promises() {
            return n() < 9 ? n() - 1 : n() - 2;
        }

        @Override
        protected int acknowledgements() {
            return 2;
        }
    }

    private static Schedule refuting(Protocol<?> protocol) {
        Trace run = Objects.requireNonNull(
                SampledRuns.search(protocol, Set.of("agreement"), SampledRuns.Stage.ONLY, () -> false)
                        .runs()
                        .get("agreement"));

        assertThat(Trace.execute(protocol.withParameters(run.schedule().parameters()), run.schedule())
                        .violation())
                .isPresent()
                .isEqualTo(run.violation());
        return run.schedule();
    }

    @Test
    void a_quorum_of_2f_plus_1_is_refuted_with_six_processes() {
        Schedule run = refuting(Protocol.of(() -> new TwoFPlusOne(1), spec -> {
            spec.constrain("n > 3f", p -> p.f >= 1 && p.n() > 3 * p.f);
            spec.property("agreement", Consensus.agreement());
        }));

        assertThat(run.n()).isEqualTo(6);
        assertThat(run.parameters()).isEqualTo(Map.of("f", 1));
    }

    @Test
    void parameters_are_found_where_only_larger_groups_are_allowed() {
        assertThat(SmallestParameters.of(TwoFPlusOne.class, Map.of())).contains(Map.of("f", 3));
    }

    @Test
    void a_constant_quorum_is_refuted_with_twice_as_many_processes() {
        Schedule run = refuting(Protocol.of(Seventeen::new, spec -> spec.property("agreement", Consensus.agreement())));

        assertThat(run.n()).isEqualTo(34);
    }

    @Test
    void a_group_too_large_for_guided_runs_is_still_split() {
        Schedule run = refuting(Protocol.of(Seventeen::new, spec -> {
            spec.constrain("n >= 70", p -> p.n() >= 70);
            spec.property("agreement", Consensus.agreement());
        }));

        assertThat(run.n()).isEqualTo(70);
    }

    @Test
    void quorums_of_different_sizes_that_just_miss_each_other_are_refuted() {
        Schedule run = refuting(Protocol.of(Flexible::new, spec -> spec.property("agreement", Consensus.agreement())));

        assertThat(run.n()).isGreaterThanOrEqualTo(9);
    }
}
