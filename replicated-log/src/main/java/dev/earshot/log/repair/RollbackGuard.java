package dev.earshot.log.repair;

import dev.earshot.log.data.SyncPoint;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.message.RollbackStamp;
import dev.earshot.log.store.StoreIntegrity;
import dev.earshot.log.store.SyncPointTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member whose folder was rolled back from voting. After a restart, a peer takes its frames only once it has
 * found the point that the peer remembers. A member that sees by itself that its folder is a copy also waits for the
 * peers that are down, or for its operator.
 */
public final class RollbackGuard {
    private static final class Link {
        long disk;
        SyncPoint checked = SyncPoint.NONE;
        boolean hasVouched;
    }

    private final @Nullable StoreIntegrity upkeep;
    private final Consumer<String> answer;
    private final Map<String, Link> links = new HashMap<>();
    private boolean isHeld;

    /**
     * The guard of a store. Without files it admits all.
     *
     * @param answer has a frame sent to this member at once
     */
    public RollbackGuard(@Nullable StoreIntegrity upkeep, Consumer<String> answer) {
        this.upkeep = upkeep;
        this.answer = answer;
        isHeld = upkeep != null && upkeep.isCopy();
    }

    private Link link(String peer) {
        return links.computeIfAbsent(peer, any -> new Link());
    }

    /** The stamp of the next frame to a peer. */
    public @Nullable RollbackStamp stamp(String to) {
        if (upkeep == null) {
            return null;
        }
        Link link = link(to);
        // a peer that remembered a start of an old copy would refuse the latest folder
        return new RollbackStamp(
                isHeld ? SyncPoint.NONE : upkeep.marks().own(), upkeep.marks().of(link.disk), link.checked);
    }

    /**
     * Whether a frame counts. One without a stamp is from a member that remembers nothing.
     *
     * @throws java.io.UncheckedIOException if it shows that this member's folder was rolled back
     */
    public boolean admits(String from, LogFrame frame) {
        if (upkeep == null) {
            return true;
        }
        Link link = link(from);
        RollbackStamp stamp = frame.stamp();
        link.disk = frame.disk();
        if (stamp == null) {
            link.hasVouched = true;
            return true;
        }
        SyncPointTable marks = upkeep.marks();
        SyncPoint mine = stamp.yours();
        if (mine.disk() == marks.own().disk() && !mine.equals(link.checked)) {
            if (!marks.has(mine)) {
                throw upkeep.rolledBack(from);
            }
            if (mine.start() != marks.own().start()) {
                answer.accept(from);
            }
            link.checked = mine;
        }
        // a peer that remembers nothing may have lost its folder, and one that shows no point of its own is a copy too
        link.hasVouched |=
                mine.start() != 0 && mine.equals(link.checked) && stamp.own().start() != 0;
        SyncPoint known = marks.of(frame.disk());
        long start = stamp.own().start();
        if (start != 0
                && known.start() != 0
                && start != known.start()
                && !stamp.checked().equals(known)) {
            answer.accept(from);
            return false;
        }
        marks.remember(stamp.own());
        return true;
    }

    /** Whether the folder is a copy that may be old. The member then exchanges only heartbeats. */
    public boolean isHeld() {
        return isHeld;
    }

    /**
     * The voters that have not vouched for the copy, if they are a majority with this member; otherwise none. The only
     * voter awaits itself, since nobody else can vouch.
     */
    public List<String> awaited(String self, Collection<String> voters) {
        if (voters.size() == 1 && voters.contains(self)) {
            return List.of(self);
        }
        List<String> silent = voters.stream()
                .filter(it -> !it.equals(self) && !link(it).hasVouched)
                .toList();
        return 2 * (silent.size() + 1) > voters.size() ? silent : List.of();
    }

    /**
     * Keeps the folder's mark fresh, and releases a copy that the peers or the operator have vouched for.
     *
     * @param havePeersVouched asked only while the member is held
     * @return whether it has released the copy
     */
    public boolean tick(long now, BooleanSupplier havePeersVouched) {
        if (upkeep == null) {
            return false;
        }
        upkeep.renewMark(now);
        if (!isHeld || !(havePeersVouched.getAsBoolean() || upkeep.takeConfirmation())) {
            return false;
        }
        isHeld = false;
        upkeep.confirmCopy();
        return true;
    }
}
