package dev.earshot.verifier.explore.search;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.explore.state.MaskSet;
import dev.earshot.verifier.explore.state.Product;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a good round asks of the heard-of sets in one group. Each family of sets has the supersets of its members.
 *
 * @param each every process hears one of these sets
 * @param coordinator the coordinator of every process hears one of these
 * @param kernel those who are heard by all are one of these
 * @param isUniform whether all hear the same set
 * @param hearsCoordinator whether every process hears its coordinator
 */
@NullMarked
public record HearingDemand(
        MaskSet each, MaskSet coordinator, MaskSet kernel, boolean isUniform, boolean hearsCoordinator) {
    boolean speaksOfCoordinators() {
        return !coordinator.contains(0) || hearsCoordinator;
    }

    /**
     * The assignments that meet it.
     *
     * @param coordinators that of each process; may be empty unless it {@link #speaksOfCoordinators}
     */
    List<Product> products(int n, List<Pid> coordinators) {
        List<Product> products = new ArrayList<>();
        for (int common = (1 << n) - 1; common >= 0; common--) {
            if (kernel.contains(common) && (isUniform || isLeastKernel(common, n))) {
                MaskSet[] sets = around(common, n, coordinators);
                if (Stream.of(sets).noneMatch(MaskSet::isEmpty)) {
                    products.add(new Product(sets, false));
                }
            }
        }
        return products;
    }

    private boolean isLeastKernel(int common, int n) {
        return IntStream.range(0, n)
                .map(q -> common & ~(1 << q))
                .noneMatch(smaller -> smaller != common && kernel.contains(smaller));
    }

    /** For each process, its sets that contain the common one. Equal ones are one object, which the expander exploits. */
    private MaskSet[] around(int common, int n, List<Pid> coordinators) {
        int excluded = isUniform ? ~common & ((1 << n) - 1) : 0;
        Map<MaskSet, MaskSet> known = new HashMap<>();
        MaskSet[] sets = new MaskSet[n];
        for (int p = 0; p < n; p++) {
            int included = common | (hearsCoordinator ? 1 << coordinators.get(p).index() : 0);
            MaskSet set = allowed(Pid.of(p), coordinators).and(MaskSet.between(n, included, excluded, -1));
            sets[p] = known.computeIfAbsent(set, same -> same);
        }
        return sets;
    }

    private MaskSet allowed(Pid p, List<Pid> coordinators) {
        return coordinators.contains(p) ? each.and(coordinator) : each;
    }

    /** Whether these sets meet it. This is the reference for {@link #products}. */
    boolean isMetBy(HeardOfSets sets, List<Pid> coordinators) {
        PidSet heardByAll = PidSet.all(sets.n());
        for (Pid p : PidSet.all(sets.n())) {
            PidSet heard = sets.of(p);
            heardByAll = heardByAll.and(heard);
            if (!allowed(p, coordinators).contains((int) heard.bits())
                    || (isUniform && !heard.equals(sets.of(Pid.of(0))))
                    || (hearsCoordinator && !heard.contains(coordinators.get(p.index())))) {
                return false;
            }
        }
        return kernel.contains((int) heardByAll.bits());
    }
}
