package dev.earshot.verifier.explore.hearing;

import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.state.VectorTable;
import dev.earshot.verifier.explore.step.Moves;
import java.util.ArrayList;
import java.util.List;

/**
 * Combines the choices of the processes when the kernel matters. It goes process by process. Of all ways to the same
 * local states and the same partial kernel, it keeps one with the fewest missing messages.
 */
final class KernelLayers {
    private static final int ENTRIES_UNTIL_CHECKED = 1 << 14;

    private final int n;
    private final Deadline deadline;
    private final VectorTable keys;
    private final int[] key;

    /** Which choice the first processes take, whom all of them hear of, and how many messages they receive. */
    private record Entry(int[] taken, int kernel, int received) {}

    KernelLayers(int n, Deadline deadline) {
        this.deadline = deadline;
        this.n = n;
        this.keys = new VectorTable(n + 1);
        this.key = new int[n + 1];
    }

    /** By combination, the index of each process's choice. */
    List<int[]> combinations(Moves[] choices, int alive) {
        List<Entry> layer = List.of(new Entry(new int[n], alive, 0));
        for (int p = 0; p < n; p++) {
            layer = next(layer, choices, p);
        }
        return layer.stream().map(Entry::taken).toList();
    }

    private List<Entry> next(List<Entry> layer, Moves[] choices, int p) {
        keys.clear();
        List<Entry> next = new ArrayList<>();
        for (Entry entry : layer) {
            for (int q = 0; q < p; q++) {
                key[q + 1] = choices[q].next()[entry.taken()[q]] + 1;
            }
            for (int q = p + 1; q < n; q++) {
                key[q + 1] = 0;
            }
            for (int i = 0; i < choices[p].size(); i++) {
                int heard = choices[p].heard()[i];
                int received = entry.received() + Integer.bitCount(heard);
                key[0] = entry.kernel() & choices[p].safe()[i];
                key[p + 1] = choices[p].next()[i] + 1;
                int added = keys.add(key);
                if (added >= 0 || received > next.get(~added).received()) {
                    int[] taken = entry.taken().clone();
                    taken[p] = i;
                    Entry better = new Entry(taken, key[0], received);
                    if (added >= 0) {
                        next.add(better);
                        if (next.size() % ENTRIES_UNTIL_CHECKED == 0) {
                            deadline.work(ENTRIES_UNTIL_CHECKED);
                        }
                    } else {
                        next.set(~added, better);
                    }
                }
            }
        }
        return next;
    }
}
