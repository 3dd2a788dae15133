package dev.earshot.runtime.instances;

import dev.earshot.runtime.instances.InstanceLookups.Findings;
import dev.earshot.runtime.progress.LiveSets;
import dev.earshot.runtime.wire.InstanceState.Kind;
import dev.earshot.specs.PidSet;

/**
 * Frees a full member of the instances that too few others have joined, as when a proposal has reached only this one.
 *
 * <p>The member abandons such an instance: it sends nothing in it again, and never starts its number again. To the
 * algorithm the process has crashed in that instance, which every proof allows for. But the instance then has one
 * process fewer, so silence is not enough. A peer must say that it has neither started the instance nor lacked the room
 * for it, after a time in which a quorum was in reach and no backlog was being decided.
 */
public final class UnjoinedInstances {
    private static final long SECOND = 1_000_000_000;

    /** The wait of an instance that no quorum has, and of one that only lacks some process. */
    private static final long PATIENCE = 10 * SECOND;

    private static final long PATIENCE_OF_A_QUORUM = 30 * SECOND;

    private final LiveSets liveSets;
    private final OpenInstances<?> undecided;
    private final InstanceLookups lookups;

    /** When the member was last cut off, or got a result for which it had waited long. */
    private long lastExcuse;

    private long nextRound;

    public UnjoinedInstances(LiveSets liveSets, OpenInstances<?> undecided, InstanceLookups lookups, long now) {
        this.liveSets = liveSets;
        this.undecided = undecided;
        this.lookups = lookups;
        this.lastExcuse = now;
        this.nextRound = now;
    }

    public void decided(UndecidedInstance<?> it, long now) {
        if (now - it.since >= PATIENCE) {
            lastExcuse = now;
        }
    }

    public void tick(PidSet suspected, long now) {
        if (liveSets.isCutOff(suspected)) {
            lastExcuse = now;
        }
        if (!undecided.isFull() || now < nextRound || now - lastExcuse < PATIENCE) {
            return;
        }
        nextRound = now + SECOND;
        int quorum = liveSets.quorum(suspected);
        for (UndecidedInstance<?> it : undecided.values()) {
            if (now - it.lookedUp >= PATIENCE) {
                it.lookedUp = now;
                lookups.ask(it.name, now, any -> true, found -> judge(it, found, quorum, now));
            }
        }
    }

    private void judge(UndecidedInstance<?> it, Findings found, int quorum, long asked) {
        if (isUnjoined(found, quorum, asked - Math.max(it.since, lastExcuse))) {
            undecided.abandon(it);
        }
    }

    private boolean isUnjoined(Findings found, int quorum, long waited) {
        boolean hasQuorum = found.count(Kind.RUNNING) + 1 >= quorum;
        return found.count(Kind.UNUSED) > 0
                && found.count(Kind.DECIDED) == 0
                && found.byPeer().size() + 1 >= quorum
                && waited >= (hasQuorum ? PATIENCE_OF_A_QUORUM : PATIENCE);
    }
}
