package dev.earshot.specs.sampling;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** Random orders and sets of at most 64 processes. Sets are bits; {@code said} numbers the senders' messages. */
@NullMarked
final class RandomProcessOrders {
    /** Up to so many subsets are listed. */
    private static final int LISTED = 96;
    /** Of more, so many are drawn. */
    private static final int DRAWN = 16;
    /** With liars, at least so many are given. */
    private static final int LIES = 6;

    private final int n;
    private final RandomGenerator random;
    /** An order that stays for a run, so that the same processes are cut off again. */
    private int[] ranking;

    RandomProcessOrders(int n, RandomGenerator random) {
        this.n = n;
        this.random = random;
        this.ranking = byName();
    }

    void newRun() {
        ranking = random.nextBoolean() ? byName() : shuffled(n);
    }

    int[] ranking() {
        return ranking;
    }

    int[] byName() {
        int[] order = new int[n];
        Arrays.setAll(order, i -> i);
        return order;
    }

    /** The ranking, its reverse, or any order. */
    int[] some() {
        int manner = random.nextInt(4);
        if (manner > 1) {
            return shuffled(n);
        }
        int[] order = new int[n];
        Arrays.setAll(order, i -> ranking[manner == 0 ? i : n - 1 - i]);
        return order;
    }

    /** The senders, those of one message together, the messages in random order. */
    int[] byMessage(int[] said) {
        int messages = 0;
        for (int message : said) {
            messages = Math.max(messages, message + 1);
        }
        int[] within = some();
        int[] order = new int[n];
        int next = 0;
        for (int message : shuffled(messages)) {
            for (int q : within) {
                if (said[q] == message) {
                    order[next++] = q;
                }
            }
        }
        return order;
    }

    /** By receiver, the number of its block, which is below n. There are mostly a few blocks, often tiny ones. */
    int[] blocks(int[] said) {
        int manner = random.nextInt(12);
        if (manner < 4) {
            return manner < 2 ? byName() : said;
        }
        int alone = random.nextInt(3) == 0 ? 2 : 0;
        int[] order = manner < 8 ? byMessage(said) : some();
        int first = random.nextBoolean() ? random.nextInt(n) : random.nextBoolean() ? 1 : nearThreshold();
        int second = random.nextInt(4) == 0 ? random.nextInt(n) : 0;
        int[] blocks = new int[n];
        for (int i = 1; i < n; i++) {
            blocks[order[i]] = blocks[order[i - 1]] + (i == first || i == second || i <= alone ? 1 : 0);
        }
        return blocks;
    }

    /**
     * Subsets of these senders, the empty one first. They differ in how many senders of each message they have, and in
     * how many liars; all such subsets are given if they are few.
     */
    long[] subsets(int[] said, long among, long liars) {
        int[] order = Arrays.stream(byMessage(said))
                .filter(q -> (among >>> q & 1) != 0)
                .toArray();
        // for each message, and for the liars, its senders
        List<int[]> kinds = new ArrayList<>();
        kinds.add(Arrays.stream(order).filter(q -> (liars >>> q & 1) != 0).toArray());
        int[] honest = Arrays.stream(order).filter(q -> (liars >>> q & 1) == 0).toArray();
        double all = kinds.get(0).length + 1;
        int from = 0;
        for (int end = 1; end <= honest.length; end++) {
            if (end == honest.length || said[honest[end]] != said[honest[from]]) {
                kinds.add(Arrays.copyOfRange(honest, from, end));
                all *= end - from + 1;
                from = end;
            }
        }
        boolean listed = all <= LISTED;
        // a liar that is heard in every mailbox still has its choice of lies
        long[] subsets = new long[listed ? Math.max((int) all, liars == 0 ? 1 : LIES) : DRAWN];
        for (int i = 1; i < subsets.length; i++) {
            int rest = i;
            for (int[] kind : kinds) {
                int count = listed ? rest % (kind.length + 1) : random.nextInt(kind.length + 1);
                subsets[i] |= first(kind, !listed && random.nextInt(3) == 0 ? kind.length : count);
                rest /= kind.length + 1;
            }
            if (!listed && i % 2 == 1) {
                subsets[i] = i == 1 ? among : first(byMessage(said), nearThreshold()) & among;
            }
        }
        return subsets;
    }

    /** A size at which one of the usual quorums begins, or one less. */
    private int nearThreshold() {
        int below = switch (random.nextInt(6)) {
            case 0 -> n / 3;
            case 1, 2, 3 -> n / 2;
            case 4 -> 2 * n / 3;
            default -> 3 * n / 4;
        };
        return random.nextInt(3) == 0 ? below : below + 1;
    }

    private static long first(int[] order, int count) {
        long bits = 0;
        for (int i = 0; i < count; i++) {
            bits |= 1L << order[i];
        }
        return bits;
    }

    private int[] shuffled(int size) {
        int[] order = new int[size];
        for (int i = 0; i < size; i++) {
            int other = random.nextInt(i + 1);
            order[i] = order[other];
            order[other] = i;
        }
        return order;
    }
}
