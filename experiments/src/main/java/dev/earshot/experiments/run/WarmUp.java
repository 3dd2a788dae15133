package dev.earshot.experiments.run;

import dev.earshot.experiments.Setting;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Brief runs on Akka before the first that is measured. Otherwise the first measurement pays for loading and compiling
 * shared code, and two equal settings differ by an order of magnitude.
 */
final class WarmUp {
    /** As few do not warm anything. */
    private static final int FEWEST = 20;

    private static final long MOST_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Set<Integer> warm = new HashSet<>();

    /** Runs the settings in turn, each at least once if there is time. */
    void of(List<Setting> settings, long seed) throws InterruptedException {
        long start = System.nanoTime();
        for (int i = 0; i < Math.max(FEWEST, settings.size()) && System.nanoTime() - start < MOST_NANOS; i++) {
            Setting setting = settings.get(i % settings.size());
            RealRun.rehearse(setting.parameters(), setting.seed(seed, -1 - i));
            warm.add(setting.index());
        }
    }

    /** Whether this is the first run of the setting; it is not when asked again. */
    boolean isFirst(Setting setting) {
        return warm.add(setting.index());
    }
}
