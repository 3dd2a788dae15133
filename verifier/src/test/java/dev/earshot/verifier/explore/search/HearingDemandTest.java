package dev.earshot.verifier.explore.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.explore.state.MaskSet;
import dev.earshot.verifier.explore.state.Product;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HearingDemandTest {
    private static final int N = 3;

    /** The sets of a least size, or the supersets of two sets. */
    private static MaskSet family(Random random) {
        int least = random.nextInt(N + 1);
        int[] quorums = random.ints(2, 0, 1 << N).toArray();
        return random.nextBoolean()
                ? MaskSet.of(N, set -> Integer.bitCount(set) >= least)
                : MaskSet.of(N, set -> IntStream.of(quorums).anyMatch(it -> (set & it) == it));
    }

    @Test
    void the_products_hold_exactly_the_sets_that_meet_the_demand() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            HearingDemand demand = new HearingDemand(
                    family(random), family(random), family(random), random.nextBoolean(), random.nextBoolean());
            List<Pid> coordinators = random.ints(N, 0, N).mapToObj(Pid::of).toList();
            List<Product> products = demand.products(N, coordinators);

            for (int all = 0; all < 1 << (N * N); all++) {
                int[] heard = {all & 7, (all >> 3) & 7, all >> 6};
                HeardOfSets sets = HeardOfSets.of(
                        IntStream.of(heard).mapToObj(PidSet::ofBits).toList());

                assertThat(products.stream().anyMatch(it -> it.contains(heard)))
                        .as("seed %d, %s", seed, sets)
                        .isEqualTo(demand.isMetBy(sets, coordinators));
            }
        }
    }
}
