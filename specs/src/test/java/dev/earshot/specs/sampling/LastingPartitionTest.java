package dev.earshot.specs.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyBallots;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LastingPartitionTest {
    private static final Specification<Fixed> AGREEMENT = spec -> spec.property("agreement", Consensus.agreement());

    static final class Fixed extends ToyBallots {
        final int promises;
        final int acknowledgements;

        Fixed(int promises, int acknowledgements) {
            this.promises = promises;
            this.acknowledgements = acknowledgements;
        }

        @Override
        protected int promises() {
            return promises;
        }

        @Override
        protected int acknowledgements() {
            return acknowledgements;
        }
    }

    private static Protocol<Fixed> quorums(int promises, int acknowledgements) {
        return Protocol.of(() -> new Fixed(promises, acknowledgements), AGREEMENT);
    }

    @Test
    void the_second_run_of_every_seed_lets_two_halves_decide_apart() {
        for (int n = 2; n <= 13; n++) {
            Protocol<Fixed> halves = quorums(n / 2, n / 2);

            Trace run = Sampler.of(halves, n).seed(n).runs(2).sample().failure().orElseThrow();

            assertThat(Trace.execute(halves, run.schedule()).violation())
                    .as("n = %d", n)
                    .isPresent();
        }
    }

    @Test
    void a_partition_that_heals_separates_quorums_of_different_sizes() {
        assertThat(Sampler.of(quorums(7, 2), 9).sample().failure()).isPresent();
        assertThat(Sampler.of(quorums(2, 7), 9).sample().failure()).isPresent();
    }

    @Test
    void quorums_that_meet_survive_all_partitions() {
        assertThat(Sampler.of(quorums(5, 2), 6)
                        .partitionEvery(1)
                        .runs(50)
                        .sample()
                        .failure())
                .isEmpty();
    }

    @Test
    void no_partition_is_made_that_an_assumption_excludes() {
        Protocol<Fixed> joined = Protocol.of(() -> new Fixed(3, 3), spec -> spec.assume(PerRound.noSplit()));

        Sampler.of(joined, 6).partitionEvery(1).runs(20).sample(done -> true, run -> {
            if (run.hasStepped()) {
                assertThat(run.keeps(joined.spec().assumptions().get(0))).isTrue();
            }
        });
    }

    @Test
    void a_part_of_a_sample_has_the_partitions_of_the_whole() {
        Sampler<Fixed> sampler = Sampler.of(quorums(7, 2), 9);
        Sample whole = sampler.sample();

        assertThat(sampler.runs(1).sampleFrom(whole.runs() - 1).failure()).isEqualTo(whole.failure());
    }
}
