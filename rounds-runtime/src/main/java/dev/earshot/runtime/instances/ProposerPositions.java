package dev.earshot.runtime.instances;

import java.util.HashMap;
import java.util.Map;

/**
 * How far each client has come with its numbers. A member remembers only so many gaps between the used numbers, so a quick
 * client must wait for a slow one whose next numbers are those gaps.
 *
 * <p>One client has proposed the odd numbers up to 9,001, and another the even ones up to 5,000. The lowest position is 5,000,
 * until the second client goes on, hangs up, or has proposed no higher number for ten seconds.
 */
final class ProposerPositions {
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private record Position(long highest, long since) {}

    private final Map<Integer, Map<Object, Position>> byGroup = new HashMap<>();
    private long lastCleared;

    ProposerPositions(long now) {
        this.lastCleared = now;
    }

    /** @param proposer a client's connection, or the peer that has forwarded its input */
    void proposed(Object proposer, InstanceId name, long now) {
        byGroup.computeIfAbsent(name.group(), any -> new HashMap<>())
                .merge(
                        proposer,
                        new Position(name.instance(), now),
                        (old, next) -> next.highest > old.highest ? next : old);
    }

    /** The highest number of the proposer that is furthest behind in the group; the highest long if there is none. */
    long lowest(int group) {
        long lowest = Long.MAX_VALUE;
        for (Position it : byGroup.getOrDefault(group, Map.of()).values()) {
            lowest = Math.min(lowest, it.highest);
        }
        return lowest;
    }

    void forget(Object proposer) {
        byGroup.values().forEach(positions -> positions.remove(proposer));
    }

    void tick(long now) {
        if (now - lastCleared >= PATIENCE_NANOS / 10) {
            lastCleared = now;
            byGroup.values().forEach(positions -> positions.values().removeIf(it -> now - it.since >= PATIENCE_NANOS));
            byGroup.values().removeIf(Map::isEmpty);
        }
    }
}
