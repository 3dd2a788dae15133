package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/**
 * A partition that lasts for many rounds, in a network that loses nothing else. Rounds that are drawn one by one hardly
 * ever let two quorums that do not meet each finish a phase.
 *
 * <p>Processes are dealt to the parts in turn, so coordinators that take turns alternate between the parts. When a
 * partition heals, one process goes on hearing nobody else, and so keeps what its part has decided.
 */
@NullMarked
final class LastingPartition {
    /** By process, the number of its part. */
    private final List<Integer> parts = new ArrayList<>();

    private final HeardOfSets apart;
    private final int from;
    private final int until;

    private LastingPartition(int[] sizes, int rotation, int from, int until) {
        int n = Arrays.stream(sizes).sum();
        for (int dealt = 0; dealt < n; dealt++) {
            for (int part = 0; part < sizes.length; part++) {
                if (dealt < sizes[part]) {
                    parts.add(part);
                }
            }
        }
        Collections.rotate(parts, rotation);
        PidSet[] members = new PidSet[sizes.length];
        Arrays.fill(members, PidSet.empty());
        for (int p = 0; p < n; p++) {
            members[parts.get(p)] = members[parts.get(p)].with(Pid.of(p));
        }
        this.apart = HeardOfSets.of(parts.stream().map(part -> members[part]).toList());
        this.from = from;
        this.until = until;
    }

    /**
     * The partition with this number in a sample. Number 0 has two halves that never hear each other: if any two
     * disjoint sets both reach one threshold, these do. The odd numbers go through the sizes of two parts that are
     * apart from the second round of the first phase to the first round of the next. That separates a quorum that
     * stores a value from the one that reads it, also where their sizes differ. The other numbers are drawn.
     */
    static LastingPartition numbered(int number, int n, RoundOrder order, RandomGenerator random) {
        if (number == 0) {
            return new LastingPartition(even(n, 2), 0, 0, Integer.MAX_VALUE);
        }
        if (number % 2 == 0) {
            return drawn(n, order, random);
        }
        int first = 1 + (number / 2) % Math.max(1, n - 1);
        return new LastingPartition(new int[] {first, n - first}, 0, order.opening() + 1, order.size() + 1);
    }

    /** Two parts of any sizes, or up to four even ones; half of the partitions heal in the phase after their start. */
    private static LastingPartition drawn(int n, RoundOrder order, RandomGenerator random) {
        int first = random.nextInt(1, Math.max(2, n));
        int[] sizes = random.nextInt(4) == 0 ? even(n, random.nextInt(2, 5)) : new int[] {first, n - first};
        int rotation = random.nextInt(4) == 0 ? random.nextInt(n) : 0;
        int from = random.nextInt(3) == 0 ? 0 : random.nextInt(random.nextInt(1, 3) * order.size());
        int healed = order.round(order.phase(from) + 1, 0) + 1 + random.nextInt(order.perPhase());
        return new LastingPartition(sizes, rotation, from, random.nextBoolean() ? healed : Integer.MAX_VALUE);
    }

    private static int[] even(int n, int count) {
        int[] sizes = new int[count];
        Arrays.setAll(sizes, part -> (n + count - 1 - part) / count);
        return sizes;
    }

    /** One input for each part; they differ as far as the domain has enough values. */
    List<Object> inputs(List<Object> domain, RandomGenerator random) {
        int first = random.nextInt(domain.size());
        int stride = random.nextInt(1, Math.max(2, domain.size()));
        return parts.stream()
                .map(part -> domain.get((first + part * stride) % domain.size()))
                .toList();
    }

    /** The heard-of sets of a round, counted from 0. */
    HeardOfSets in(int round) {
        if (round >= from && round < until) {
            return apart;
        }
        HeardOfSets all = HeardOfSets.complete(parts.size());
        Pid witness = Pid.of(parts.indexOf(0));
        return round < from ? all : all.with(witness, PidSet.of(witness));
    }
}
