package dev.earshot.protocols.simulation;

import dev.earshot.protocols.simulation.Network.Packet;
import java.util.Arrays;
import java.util.List;

/** What each member must know of the others, judged from outside. It errs towards ignorance. */
final class PeerKnowledgeOracle {
    /** By member and peer: the latest version of the peer's disk from which the member has taken messages. */
    private final int[][] heard;
    /** What {@link #heard} was at the member's last sync. */
    private final int[][] remembered;

    PeerKnowledgeOracle(World world) {
        this.heard = new int[world.n][world.n];
        this.remembered = new int[world.n][world.n];
    }

    /** The member has read these frames in one turn, and has neither refused nor dropped any. */
    void took(int member, List<Packet> packets) {
        for (Packet packet : packets) {
            if (!packet.messages().isEmpty()) {
                heard[member][packet.from()] = Math.max(heard[member][packet.from()], packet.version());
            }
        }
    }

    void synced(int member) {
        System.arraycopy(heard[member], 0, remembered[member], 0, heard.length);
    }

    void stopped(int member) {
        System.arraycopy(remembered[member], 0, heard[member], 0, heard.length);
    }

    void lostJournal(int member) {
        Arrays.fill(heard[member], 0);
        Arrays.fill(remembered[member], 0);
    }

    /** How many peers durably know that the member's disk has had a later version than this. */
    int ofLaterThan(int member, int version) {
        int peers = 0;
        for (int[] row : remembered) {
            peers += row[member] > version ? 1 : 0;
        }
        return peers;
    }
}
