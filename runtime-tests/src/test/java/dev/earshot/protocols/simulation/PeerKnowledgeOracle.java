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

    private final boolean[][] met;

    PeerKnowledgeOracle(World world) {
        this.heard = new int[world.n][world.n];
        this.remembered = new int[world.n][world.n];
        this.met = new boolean[world.n][world.n];
        // only --first-start admits a member that has not met all others
        Arrays.stream(met).forEach(row -> Arrays.fill(row, !world.scenario.firstStart()));
    }

    void sent(Packet packet) {
        met[packet.from()][packet.to()] |= !packet.messages().isEmpty();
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

    /** The peers that have met the member, as bits. */
    int whoHasMet(int member) {
        int peers = 0;
        for (int q = 0; q < met.length; q++) {
            peers |= q != member && met[q][member] ? 1 << q : 0;
        }
        return peers;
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
