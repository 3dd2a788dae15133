package dev.earshot.benchmarks.log;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Arrays;
import java.util.Objects;

/** What this whole process has used: seconds of wall time, CPU, JIT compilation and GC pauses, and bytes allocated. */
record Usage(double wall, double cpu, double jit, double gc, long allocated) {
    static final Usage NONE = new Usage(0, 0, 0, 0, 0);

    static Usage now() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long gcMillis = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        return new Usage(
                System.nanoTime() / 1e9,
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime() / 1e9,
                ManagementFactory.getCompilationMXBean().getTotalCompilationTime() / 1e3,
                gcMillis / 1e3,
                Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
                        .filter(each -> each > 0)
                        .sum());
    }

    static Usage since(Usage start) {
        Usage end = now();
        return new Usage(
                end.wall - start.wall,
                end.cpu - start.cpu,
                end.jit - start.jit,
                end.gc - start.gc,
                end.allocated - start.allocated);
    }

    Usage plus(Usage more) {
        return new Usage(wall + more.wall, cpu + more.cpu, jit + more.jit, gc + more.gc, allocated + more.allocated);
    }

    /** The heap in use after a full collection, in MiB. */
    static double liveHeap() {
        ManagementFactory.getMemoryMXBean().gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                        .map(MemoryPoolMXBean::getCollectionUsage)
                        .filter(Objects::nonNull)
                        .mapToLong(MemoryUsage::getUsed)
                        .sum()
                / 1048576.0;
    }
}
