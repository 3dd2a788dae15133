package dev.earshot.verifier.prove.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The search for triggers, which stops at a limit, against the search that compares all pairs. */
class MinimalSetsTest {
    private static final int LIMIT = 12;

    @Test
    void a_set_is_dropped_for_a_subset_that_comes_after_the_limit() {
        List<Set<Integer>> sets = List.of(Set.of(1, 2), Set.of(3, 4), Set.of(5), Set.of(1));

        assertThat(MinimalSets.first(1, sets)).containsExactly(Set.of(3, 4));
    }

    @Test
    void the_short_search_finds_the_first_sets_of_the_complete_search_with_their_elements_in_order() {
        int shortened = 0;
        for (long seed = 0; seed < 300; seed++) {
            List<Set<Integer>> sets = randomSets(new SplittableRandom(seed));
            List<Set<Integer>> all = allMinimal(sets);

            assertThat(asLists(MinimalSets.first(LIMIT, sets)))
                    .as("seed %d", seed)
                    .isEqualTo(asLists(all.subList(0, Math.min(LIMIT, all.size()))));
            shortened += all.size() > LIMIT ? 1 : 0;
        }
        assertThat(shortened).as("lists with more minimal sets than the limit").isBetween(50, 250);
    }

    /** Draws one element for each variable of a clause, so repeated elements make some sets smaller. */
    private static List<Set<Integer>> randomSets(SplittableRandom random) {
        int variables = random.nextInt(1, 5);
        int elements = random.nextInt(2, 20);
        List<Set<Integer>> sets = new ArrayList<>();
        for (int left = random.nextInt(60); left > 0; left--) {
            sets.add(new LinkedHashSet<>(
                    random.ints(variables, 0, elements).boxed().toList()));
        }
        return sets;
    }

    private static List<Set<Integer>> allMinimal(List<Set<Integer>> sets) {
        List<Set<Integer>> minimal = new ArrayList<>();
        for (Set<Integer> set : sets) {
            boolean redundant = sets.stream().anyMatch(other -> other.size() < set.size() && set.containsAll(other));
            if (!redundant && !minimal.contains(set)) {
                minimal.add(set);
            }
        }
        return minimal;
    }

    private static List<List<Integer>> asLists(List<Set<Integer>> sets) {
        return sets.stream().map(List::copyOf).toList();
    }
}
