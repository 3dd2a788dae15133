package dev.earshot.benchmarks.log;

/** The figures of a row, as the columns of the CSV file name them. */
enum BenchmarkMetric {
    PER_SECOND,
    /** CPU per command, of the whole process. */
    CPU_US,
    /** Per command. */
    ALLOCATED_BYTES,
    /** Of the wall time; more than a few percent mean that the warm-up was too short. */
    JIT_PERCENT,
    GC_PERCENT,
    /** Snapshots that members installed in place of applying commands. */
    RESTORES,
    P50_US,
    P99_US,
    P999_US,
    MAX_US,
    /** The median time by which the driver sent late. */
    LATE_US
}
