package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a member stores of itself and its peers, in the note of its journal. The stored form begins with that of journal
 * format 1, which ends after the peers' incarnations.
 *
 * @param incarnation what it drew when its journal began
 * @param barred the instances in which an earlier incarnation may have voted
 * @param starts the last point of each start that it retains; the position of the last start is that of the journal
 * @param wentBack how a peer showed that this journal went back; empty if none has
 * @param peers p0, p1, …, itself included
 * @param mark the number of the file beside the journal that shows it to be no copy; 0 if there is none
 * @hidden
 */
@Internal
@NullMarked
public record AdmissionState(
        long incarnation,
        InstanceSet barred,
        List<JournalSyncMark> starts,
        String wentBack,
        List<Peer> peers,
        long mark) {
    /**
     * What a member stores of one peer.
     *
     * @param incarnation the one that it listens to; 0 if it has met none
     * @param demanded the instances that this incarnation must stay out of
     * @param retired the earlier incarnations
     * @param mark how far the peer's journal had come
     * @param confirmedIn the last own start in which it confirmed what the peer remembers of it
     * @param isReplacement whether an earlier incarnation may have run
     * @hidden
     */
    @Internal
    public record Peer(
            long incarnation,
            InstanceSet demanded,
            List<Long> retired,
            JournalSyncMark mark,
            long confirmedIn,
            boolean isReplacement) {}

    private record Known(long incarnation, long floor, List<Long> retired) {}

    private record FirstPart(long incarnation, long floor, List<Known> peers) {}

    private static final Codec<FirstPart> FIRST_PART = Codec.of(FirstPart.class);
    private static final Codec<String> TEXT = Codec.of(String.class);

    /**
     * Reads the note of a journal of any format.
     *
     * @throws MalformedException if it is no such note
     */
    public static AdmissionState read(byte[] note) {
        ByteReader in = new ByteReader(note);
        FirstPart first = FIRST_PART.read(in);
        List<JournalSyncMark> starts = new ArrayList<>();
        List<Peer> peers = new ArrayList<>();
        if (in.remaining() == 0) {
            for (Known it : first.peers()) {
                peers.add(new Peer(
                        it.incarnation(),
                        InstanceSet.upTo(it.floor()),
                        it.retired(),
                        JournalSyncMark.NONE,
                        0,
                        !it.retired().isEmpty()));
            }
            return new AdmissionState(first.incarnation(), InstanceSet.upTo(first.floor()), starts, "", peers, 0);
        }
        InstanceSet barred = InstanceSet.read(in);
        String wentBack = TEXT.read(in);
        for (int left = in.readLength(); left > 0; left--) {
            starts.add(JournalSyncMark.read(in));
        }
        for (Known it : first.peers()) {
            peers.add(new Peer(
                    it.incarnation(),
                    InstanceSet.read(in),
                    it.retired(),
                    JournalSyncMark.read(in),
                    in.readNumber(),
                    !it.retired().isEmpty()));
        }
        if (in.remaining() == 0) {
            return new AdmissionState(first.incarnation(), barred, starts, wentBack, peers, 0);
        }
        long mark = in.readNumber();
        peers.replaceAll(it -> new Peer(
                it.incarnation(), it.demanded(), it.retired(), it.mark(), it.confirmedIn(), in.readChoice(1) == 1));
        return new AdmissionState(first.incarnation(), barred, starts, wentBack, peers, mark);
    }

    byte[] bytes() {
        ByteWriter out = new ByteWriter();
        List<Known> known = new ArrayList<>();
        peers.forEach(it -> known.add(new Known(it.incarnation(), it.demanded().highest(), it.retired())));
        FIRST_PART.write(new FirstPart(incarnation, barred.highest(), known), out);

        barred.write(out);
        TEXT.write(wentBack, out);
        out.writeNumber(starts.size());
        starts.forEach(it -> it.write(out));
        for (Peer peer : peers) {
            peer.demanded().write(out);
            peer.mark().write(out);
            out.writeNumber(peer.confirmedIn());
        }
        out.writeNumber(mark);
        peers.forEach(it -> out.writeByte(it.isReplacement() ? 1 : 0));
        return out.take();
    }
}
