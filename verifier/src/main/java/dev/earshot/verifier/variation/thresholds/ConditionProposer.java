package dev.earshot.verifier.variation.thresholds;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the most liberal condition of a form that excludes all points known to be unsafe. Where several allow as many
 * points, it takes one inequality rather than two, small factors rather than large ones, and then the weaker constant.
 */
final class ConditionProposer {
    /**
     * An inequality of the form.
     *
     * @param allowed has a bit for each counted point that it allows
     * @param count how many those are
     */
    @SuppressWarnings("ArrayRecordComponent") // it is never compared, and the words are read in the innermost loop
    private record Candidate(Inequality inequality, long[] allowed, int count) {}

    /** The points of the largest group. One process alone is nearly always safe, so a condition must allow one of these. */
    private final List<int[]> largest;

    /** The most liberal first. */
    private final List<Candidate> candidates = new ArrayList<>();

    /** For each unsafe point, a bit for each candidate that excludes it.  */
    private final List<long[]> excluding = new ArrayList<>();

    /** By candidate, the best partner that was last found; -1 for none. */
    private final int[] partners;

    /** By candidate, how many points it allowed with that partner. Further unsafe points can only lower the number. */
    private final int[] pairCounts;

    /** @param points those that count for how liberal a condition is */
    ConditionProposer(ConditionForm form, List<int[]> points) {
        int n = points.stream()
                .mapToInt(point -> point[form.parameters()])
                .max()
                .orElse(0);
        this.largest =
                points.stream().filter(point -> point[form.parameters()] == n).toList();
        for (List<Integer> factors : form.sums()) {
            addCandidates(factors, points);
        }
        candidates.sort(Comparator.comparingInt(it -> -it.count()));
        this.pairCounts = candidates.stream().mapToInt(Candidate::count).toArray();
        this.partners = new int[candidates.size()];
        Arrays.fill(partners, -1);
    }

    private void addCandidates(List<Integer> factors, List<int[]> points) {
        int most = ConditionForm.LARGEST_CONSTANT;
        int[] weights = factors.stream().mapToInt(Integer::intValue).toArray();
        // each point is first entered under the highest bound that it reaches
        long[][] byBound = new long[2 * most + 1][points.size() / Long.SIZE + 1];
        for (int p = 0; p < points.size(); p++) {
            int[] point = points.get(p);
            int sum = 0;
            for (int i = 0; i < weights.length; i++) {
                sum += weights[i] * point[i];
            }
            if (sum >= -most) {
                set(byBound[Math.min(sum, most) + most], p);
            }
        }
        int first = candidates.size();
        long[] higher = new long[byBound[0].length];
        for (int bound = most; bound >= -most; bound--) {
            long[] allowed = byBound[bound + most];
            int count = 0;
            for (int word = 0; word < allowed.length; word++) {
                allowed[word] |= higher[word];
                count += Long.bitCount(allowed[word]);
            }
            candidates.add(first, new Candidate(new Inequality(factors, bound), allowed, count));
            higher = allowed;
        }
    }

    private static void set(long[] bits, int index) {
        bits[index / Long.SIZE] |= 1L << (index % Long.SIZE);
    }

    private static boolean has(long[] bits, int index) {
        return (bits[index / Long.SIZE] >>> (index % Long.SIZE) & 1) == 1;
    }

    void exclude(int[] point) {
        long[] bits = new long[candidates.size() / Long.SIZE + 1];
        for (int i = 0; i < candidates.size(); i++) {
            if (!candidates.get(i).inequality().allows(point)) {
                set(bits, i);
            }
        }
        excluding.add(bits);
    }

    /** The inequalities; none while no point is excluded. Empty if the most liberal condition allows no point of the largest group. */
    Optional<List<Inequality>> mostLiberal() {
        if (excluding.isEmpty()) {
            return Optional.of(List.of());
        }
        int single = firstPartner(excluding.toArray(long[][]::new), 0, candidates.size());
        List<Candidate> best = single < 0 ? List.of() : List.of(candidates.get(single));
        int most = single < 0 ? 0 : candidates.get(single).count();
        for (int i = 0; i < candidates.size(); i++) {
            if (pairCounts[i] > most) {
                updatePair(i);
            }
            if (pairCounts[i] > most) {
                most = pairCounts[i];
                best = List.of(candidates.get(partners[i]), candidates.get(i));
            }
        }
        List<Inequality> condition = best.stream().map(Candidate::inequality).toList();
        return most > 0 && largest.stream().anyMatch(point -> condition.stream().allMatch(it -> it.allows(point)))
                ? Optional.of(condition)
                : Optional.empty();
    }

    /** Finds the best partner among the more liberal candidates. It must exclude the unsafe points that this one allows. */
    private void updatePair(int index) {
        long[][] missed = excluding.stream().filter(point -> !has(point, index)).toArray(long[][]::new);
        if (partners[index] >= 0 && Arrays.stream(missed).allMatch(point -> has(point, partners[index]))) {
            return;
        }
        int before = pairCounts[index];
        pairCounts[index] = 0;
        int next = firstPartner(missed, 0, index);
        for (; next >= 0 && pairCounts[index] < before; next = firstPartner(missed, next + 1, index)) {
            int count = commonIfMore(candidates.get(index), candidates.get(next), pairCounts[index]);
            if (count > pairCounts[index]) {
                pairCounts[index] = count;
                partners[index] = next;
            }
        }
    }

    /** The first candidate in the range that excludes all these unsafe points; -1 if there is none. */
    private static int firstPartner(long[][] points, int from, int end) {
        for (int word = from / Long.SIZE; word * Long.SIZE < end; word++) {
            long all = word == from / Long.SIZE ? -1L << (from % Long.SIZE) : -1L;
            for (int p = 0; p < points.length && all != 0; p++) {
                all &= points[p][word];
            }
            if (all != 0) {
                int first = word * Long.SIZE + Long.numberOfTrailingZeros(all);
                return first < end ? first : -1;
            }
        }
        return -1;
    }

    /** How many points both allow, if those are more than the bound; else a number that is not more. */
    private static int commonIfMore(Candidate one, Candidate other, int bound) {
        int count = one.count();
        for (int word = one.allowed().length - 1; word >= 0 && count > bound; word--) {
            count -= Long.bitCount(one.allowed()[word] & ~other.allowed()[word]);
        }
        return count;
    }
}
