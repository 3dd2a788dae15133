package dev.earshot.verifier.explore.search;

import dev.earshot.verifier.explore.state.MaskSet;
import dev.earshot.verifier.explore.state.Product;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The heard-of sets of a stable network: each process hears the live ones. Crashed processes also hear themselves, but only
 * if the assumptions need that, since their own messages should not help to meet a good round.
 *
 * @param live as bits
 */
@NullMarked
record StableHearing(int n, int live) {
    /** The one assignment, or none if the assumptions forbid it. */
    List<Product> within(List<Product> assumed) {
        return heard(assumed).map(heard -> List.of(product(heard))).orElse(List.of());
    }

    /** Whether there is such an assignment, and it is a good round. */
    boolean meets(List<Product> assumed, List<Product> good) {
        return heard(assumed).filter(heard -> allows(good, heard)).isPresent();
    }

    private Optional<int[]> heard(List<Product> assumed) {
        return Stream.of(
                        IntStream.range(0, n).map(p -> live).toArray(),
                        IntStream.range(0, n).map(p -> live | 1 << p).toArray())
                .filter(heard -> allows(assumed, heard))
                .findFirst();
    }

    /** Equal sets are one object, by which {@link Product#uniform} knows them. */
    private Product product(int[] heard) {
        MaskSet ofLive = MaskSet.only(n, live);
        MaskSet[] sets = new MaskSet[n];
        Arrays.setAll(sets, p -> heard[p] == live ? ofLive : MaskSet.only(n, heard[p]));
        return new Product(sets, false);
    }

    private static boolean allows(List<Product> products, int[] heard) {
        return products.stream().anyMatch(product -> product.contains(heard));
    }
}
