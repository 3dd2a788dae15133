package dev.earshot.benchmarks.log;

import java.util.ArrayList;
import java.util.List;

/** A load on a setup: commands of so many bytes, with so many in flight or in open loop. */
record BenchmarkCase(ClusterSetup setup, int bytes, int inFlight) {
    static final int OPEN_LOOP = 0;
    private static final int SLICES = 6;

    /** The closed loops, and then the open ones. */
    static List<BenchmarkCase> of(ClusterSetup setup, BenchmarkOptions options) {
        List<BenchmarkCase> rows = new ArrayList<>();
        for (int bytes : options.counts("bytes")) {
            options.counts("in-flight").forEach(inFlight -> rows.add(new BenchmarkCase(setup, bytes, inFlight)));
        }
        if (options.number("rate") > 0) {
            options.counts("bytes").forEach(bytes -> rows.add(new BenchmarkCase(setup, bytes, OPEN_LOOP)));
        }
        return rows;
    }

    boolean isOpen() {
        return inFlight == OPEN_LOOP;
    }

    /** In how many turns it is measured. */
    int slices() {
        return isOpen() ? 1 : SLICES;
    }

    List<String> words() {
        return List.of(
                String.valueOf(setup.members()),
                setup.transport(),
                setup.store(),
                String.valueOf(bytes),
                isOpen() ? "open" : String.valueOf(inFlight));
    }
}
