package dev.earshot.runtime.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PredicateNames;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyOneThirdRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class GeneralPredicateTest {
    @Test
    void each_has_the_value_of_the_claim_that_defines_it() {
        Protocol<?> protocol = Protocol.of(ToyOneThirdRule.class, Map.of());
        Set<String> outcomes = new HashSet<>();

        for (int n : new int[] {1, 2, 3, 4, 6, 7, 66}) {
            compare(protocol, n, n > 64 ? 4 : 150, outcomes);
        }

        assertThat(outcomes).hasSize(2 * GeneralPredicate.values().length);
    }

    private static <P extends RoundProcess<?, ?>> void compare(
            Protocol<P> protocol, int n, int rounds, Set<String> outcomes) {
        SplittableRandom random = new SplittableRandom(n);
        Lockstep<P> run = Lockstep.start(protocol, Collections.nCopies(n, 1));
        for (int round = 0; round < rounds; round++) {
            HeardOfSets sets = drawn(n, random);
            run.step(sets);
            for (GeneralPredicate predicate : GeneralPredicate.values()) {
                boolean holds = predicate.holds(sets, run.before().phase());
                assertThat(holds).as("%s of %s", predicate, sets).isEqualTo(defined(predicate, run.before()));
                outcomes.add(predicate + " " + holds);
            }
        }
    }

    private static HeardOfSets drawn(int n, SplittableRandom random) {
        double density = random.nextDouble(0.2, 1.1);
        List<PidSet> sets = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            sets.add(PidSet.of(PidSet.all(n).stream()
                    .filter(q -> random.nextDouble() < density)
                    .toArray(Pid[]::new)));
        }
        return random.nextInt(5) == 0 ? HeardOfSets.same(n, sets.get(0)) : HeardOfSets.of(sets);
    }

    private static <P extends RoundProcess<?, ?>> boolean defined(GeneralPredicate predicate, Global<P> g) {
        return predicate == GeneralPredicate.COORDINATOR
                ? 2 * g.count(p -> g.heard(p, g.at(Pid.of(g.phase() % g.n())))) > g.n()
                : PredicateNames.<P>predicate(predicate.word).claim().holds(g);
    }
}
