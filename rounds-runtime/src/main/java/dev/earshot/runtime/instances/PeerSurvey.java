package dev.earshot.runtime.instances;

import dev.earshot.runtime.wire.BarMessage;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;

/**
 * Asks each peer, page by page, which instances it has heard of in each group. A member does that at its start. With
 * several groups it goes on, a page a second, since it would not know otherwise in which of them it has missed results.
 */
final class PeerSurvey {
    private static final long REPEAT_NANOS = 250_000_000;
    private static final long PAUSE_NANOS = 1_000_000_000;

    private final PidSet peers;
    private final boolean goesOn;
    private final PeerPort port;

    /** By process: the first group of its next page, and when to request that. */
    private final int[] nextGroup;

    private final long[] due;

    /** The peers whose last page has not come since the start. */
    private PidSet unread;

    PeerSurvey(PidSet peers, boolean goesOn, PeerPort port) {
        this.peers = peers;
        this.goesOn = goesOn;
        this.port = port;
        this.unread = peers;
        this.nextGroup = new int[peers.bound()];
        this.due = new long[peers.bound()];
        Arrays.fill(due, Long.MIN_VALUE);
    }

    /** Requests the pages that are due. */
    void request(long now) {
        for (Pid pid : goesOn ? peers : unread) {
            int peer = pid.index();
            if (now >= due[peer] && port.isLinked(peer)) {
                due[peer] = now + (unread.contains(peer) ? REPEAT_NANOS : PAUSE_NANOS);
                port.send(peer, new BarMessage.Request(nextGroup[peer]));
            }
        }
    }

    void received(int from, BarMessage.Page page) {
        if (page.firstGroup() != nextGroup[from]) {
            return;
        }
        nextGroup[from] = page.nextGroup();
        if (page.nextGroup() == 0) {
            unread = unread.without(Pid.of(from));
        } else if (unread.contains(from)) {
            due[from] = Long.MIN_VALUE;
        }
    }

    /** Whether all peers have sent all pages once. */
    boolean isComplete() {
        return unread.isEmpty();
    }

    /** Whether a peer that can answer has not sent all pages once. */
    boolean awaitsPeer(PidSet suspected) {
        return unread.minus(suspected).stream().anyMatch(it -> port.isLinked(it.index()));
    }
}
