package dev.earshot.runtime.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.core.NullMessage;
import dev.earshot.runtime.policy.SynchroniserSignal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import dev.earshot.specs.toy.ToyLastVoting.Stamped;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Frames, and what is taken for frames. */
class BatchCodecTest {
    private final BatchCodec codec = new BatchCodec(MessageCodec.of(Protocol.of(() -> new ToyLastVoting<Integer>())));

    private static Batch batch() {
        Batch batch = new Batch(1);
        batch.add(Batch.ROUND, 7, 0, new Stamped<>(3, 1));
        batch.add((byte) (Batch.ROUND + 2), Long.MAX_VALUE, 4, new Stamped<>(-3, 1 << 30));
        batch.add(Batch.ROUND, Long.MIN_VALUE, 2, true);
        batch.add((byte) (Batch.ROUND + 1), 8, 3, NullMessage.SENT);
        batch.add(Batch.PRESENT, 8, Integer.MAX_VALUE, null);
        batch.add(Batch.DONE, 9, 0, null);
        batch.add(Batch.TOLD, 10, 0, 5);
        return batch;
    }

    @Test
    void a_batch_comes_back_as_it_was() {
        Batch read = codec.read(codec.write(batch()));

        Batch batch = batch();
        assertThat(read.size()).isEqualTo(7);
        assertThat(Arrays.copyOf(read.kinds, 7)).isEqualTo(Arrays.copyOf(batch.kinds, 7));
        assertThat(Arrays.copyOf(read.instances, 7)).isEqualTo(Arrays.copyOf(batch.instances, 7));
        assertThat(Arrays.copyOf(read.rounds, 7)).isEqualTo(Arrays.copyOf(batch.rounds, 7));
        assertThat(Arrays.copyOf(read.payloads, 7)).isEqualTo(Arrays.copyOf(batch.payloads, 7));
    }

    @Test
    void a_signal_has_these_bytes_in_version_two_and_none_in_version_one() {
        byte[] frozen = {2, 2, 0, 14, 6, 2, 9};
        Batch read = codec.read(frozen);

        assertThat(read.payloads[0]).isEqualTo(new SynchroniserSignal(-5));
        assertThat(codec.write(read)).isEqualTo(frozen);
        frozen[0] = 1;
        assertThatThrownBy(() -> codec.read(frozen)).isInstanceOf(MalformedException.class);
    }

    @Test
    void silence_has_these_bytes_in_version_three_and_becomes_presence_in_version_one() {
        byte[] frozen = {3, 2, 1, 14, 6, 3};
        Batch read = codec.read(frozen);

        assertThat(read.payloads[0]).isEqualTo(NullMessage.SILENCE);
        assertThat(codec.write(read)).isEqualTo(frozen);
        read.replaceSilenceByPresence();
        assertThat(codec.write(read)).containsExactly(1, 2, Batch.PRESENT + 1, 14, 6);
        frozen[0] = 2;
        assertThatThrownBy(() -> codec.read(frozen)).isInstanceOf(MalformedException.class);
    }

    @Test
    void a_frame_that_was_cut_or_goes_on_is_refused() {
        byte[] frame = codec.write(batch());
        for (int length = 0; length <= frame.length + 1; length++) {
            byte[] other = Arrays.copyOf(frame, length);
            if (length != frame.length) {
                assertThatThrownBy(() -> codec.read(other))
                        .as("%d bytes", length)
                        .isInstanceOf(MalformedException.class);
            }
        }
    }

    /** Whatever comes, it is a batch that can be written again, or refused with the one exception that says so. */
    @Test
    void random_bytes_and_frames_with_changed_bytes_do_no_harm() {
        int refused = 0;
        int read = 0;
        for (long seed = 0; seed < 40_000; seed++) {
            Random random = new Random(seed);
            byte[] frame = codec.write(batch());
            if (random.nextBoolean()) {
                frame = new byte[random.nextInt(40)];
                random.nextBytes(frame);
                if (frame.length > 0) {
                    frame[0] = 1;
                }
            } else {
                for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                    frame[random.nextInt(frame.length)] = (byte) random.nextInt();
                }
            }
            try {
                Batch batch = codec.read(frame);
                if (codec.read(codec.write(batch)).size() != batch.size()) {
                    throw new AssertionError("not the same when it is written again");
                }
                read++;
            } catch (MalformedException e) {
                refused++;
            } catch (RuntimeException | Error e) {
                throw new AssertionError("seed " + seed + " throws " + e, e);
            }
        }
        assertThat(refused).isGreaterThan(2_000);
        assertThat(read).isGreaterThan(2_000);
    }
}
