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
record ResourceUsage(double wall, double cpu, double jit, double gc, long allocated) {
    static final ResourceUsage NONE = new ResourceUsage(0, 0, 0, 0, 0);

    static ResourceUsage now() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long gcMillis = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
        return new ResourceUsage(
                System.nanoTime() / 1e9,
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime() / 1e9,
                ManagementFactory.getCompilationMXBean().getTotalCompilationTime() / 1e3,
                gcMillis / 1e3,
                Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
                        .filter(each -> each > 0)
                        .sum());
    }

    static ResourceUsage since(ResourceUsage start) {
        ResourceUsage end = now();
        return new ResourceUsage(
                end.wall - start.wall,
                end.cpu - start.cpu,
                end.jit - start.jit,
                end.gc - start.gc,
                end.allocated - start.allocated);
    }

    ResourceUsage plus(ResourceUsage more) {
        return new ResourceUsage(
                wall + more.wall, cpu + more.cpu, jit + more.jit, gc + more.gc, allocated + more.allocated);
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
