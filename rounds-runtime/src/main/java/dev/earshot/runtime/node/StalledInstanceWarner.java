package dev.earshot.runtime.node;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Tells the operator, ever more rarely, of the oldest instance that stays undecided. */
@NullMarked
final class StalledInstanceWarner {
    private static final long LONG_WAIT = Duration.ofSeconds(5).toNanos();

    private final Groups<?> groups;
    private final Notices notices;
    private long lastSaid;

    StalledInstanceWarner(Groups<?> groups, Notices notices, long now) {
        this.groups = groups;
        this.notices = notices;
        this.lastSaid = now;
    }

    void report(long now) {
        groups.oldest()
                .filter(it -> it.nanos() > LONG_WAIT && now - lastSaid > Math.max(LONG_WAIT, it.nanos() / 2))
                .ifPresent(it -> {
                    lastSaid = now;
                    notices.warn("has waited " + Duration.ofNanos(it.nanos()).toSeconds() + " s for instance "
                            + it.instance() + ", the oldest of " + groups.undecided() + ": in round " + (it.round() + 1)
                            + " it has heard of " + it.heard()
                            + "; the others are down, cut off, or have no input for it");
                });
    }
}
