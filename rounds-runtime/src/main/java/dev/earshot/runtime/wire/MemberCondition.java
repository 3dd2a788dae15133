package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What keeps an admitted member from being ready. The components of a {@link MemberStatus} are its bytes on the wire,
 * where the member's entry for itself holds the condition as a negative silence.
 *
 * @hidden
 */
@Internal
@NullMarked
public enum MemberCondition {
    /** Its peers may retain results from before its start that it lacks. */
    LEARNING(-2),
    /** It has waited for its disk for seconds. */
    DISK_HUNG(-3);

    /** A member that cannot learn is ready all the same, so it says that at the end of its hint about itself. */
    public static final String CANNOT_LEARN = "; cannot learn results";

    /** Ends the hint about a member that the group does without, but for {@link #CANNOT_LEARN}. */
    public static final String SIDELINED = "; sidelined";

    /** In the hint of a member about itself, this is followed by its question to the operator. */
    public static final String QUESTION = "; asks: ";

    private final long code;

    MemberCondition(long code) {
        this.code = code;
    }

    /** A copy of the status of this process that shows the condition. */
    public MemberStatus shownIn(MemberStatus status, int process) {
        List<MemberStatus.Peer> peers = new ArrayList<>(status.peers());
        peers.set(process, new MemberStatus.Peer(code, peers.get(process).hint()));
        return with(status, peers);
    }

    /** A copy of the status of a member that has heard of nobody for so many milliseconds more. */
    public static MemberStatus aged(MemberStatus status, long millis) {
        return with(
                status,
                status.peers().stream()
                        .map(it -> it.silentMillis() < 0
                                ? it
                                : new MemberStatus.Peer(it.silentMillis() + millis, it.hint()))
                        .toList());
    }

    private static MemberStatus with(MemberStatus status, List<MemberStatus.Peer> peers) {
        return new MemberStatus(
                status.admitted(),
                status.floor(),
                status.highest(),
                status.undecided(),
                status.live(),
                status.round(),
                status.journalBytes(),
                status.refused(),
                status.dropped(),
                List.copyOf(peers));
    }

    boolean isShownIn(MemberStatus status) {
        return status.peers().stream().anyMatch(it -> it.silentMillis() == code);
    }
}
