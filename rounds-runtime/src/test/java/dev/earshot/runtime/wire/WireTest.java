package dev.earshot.runtime.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Bytes;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyLastVoting;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WireTest {
    private static final Protocol<ToyLastVoting<Rich>> PROTOCOL = Protocol.of(() -> new ToyLastVoting<Rich>());
    private static final Token TOKEN = new Token(7, -9);

    record Rich(String text, Bytes bytes, BigInteger number, PidSet set, Optional<Rich> more)
            implements Comparable<Rich> {
        @Override
        public int compareTo(Rich other) {
            return text.compareTo(other.text);
        }
    }

    private static final Rich VALUE = new Rich(
            "a",
            Bytes.of(new byte[] {0, -1, 127}),
            BigInteger.TEN.pow(25).negate(),
            PidSet.all(3),
            Optional.of(new Rich("", Bytes.of(new byte[0]), BigInteger.ZERO, PidSet.empty(), Optional.empty())));

    private final Wire wire = new Wire("test", 3, 2, PROTOCOL, Rich.class, false);

    private byte[] frame(List<Frame.Part> parts) {
        ByteWriter out = new ByteWriter();
        if (!parts.isEmpty() && parts.get(0) instanceof SenderJournalPosition stamp) {
            Wire.writeHeader(1, TOKEN, stamp, out);
        } else {
            Wire.writeHeader(1, TOKEN, out);
        }
        parts.stream().filter(part -> !(part instanceof SenderJournalPosition)).forEach(part -> wire.write(part, out));
        return out.take();
    }

    private Frame read(byte[] bytes) {
        return wire.read(bytes, (from, token) -> from == 1 && token.matches(TOKEN));
    }

    private List<byte[]> frames() {
        List<byte[]> frames = new ArrayList<>();
        Simulation<ToyLastVoting<Rich>> run = new Simulation<>(
                PROTOCOL,
                3,
                RoundPolicy.timeout(Duration.ofSeconds(1)),
                Faults.seeded(0),
                0,
                transport -> (to, batch) -> {
                    frames.add(frame(List.of(new SenderJournalPosition(-5, 70), new Frame.Messages(1, batch))));

                    transport.deliver(to, batch);
                });
        Episode.start(run, PROTOCOL, 1, List.of(VALUE, VALUE, VALUE));
        run.settle();
        frames.add(frame(List.of(new Frame.Hello(TOKEN, "who", 1, 2, 3))));
        JournalSyncMark mark = new JournalSyncMark(2, -5, 70);
        frames.add(frame(List.of(new SenderJournalPosition(-5, 70), wire.input(0, 0, 5, VALUE))));
        frames.add(frame(List.of(
                new Frame.Hello(TOKEN, "who", 1, 2, 3),
                new HelloTrailer(
                        2,
                        wire.own(),
                        mark,
                        2,
                        mark,
                        Optional.of(mark),
                        InstanceSet.upTo(3),
                        PidSet.all(2),
                        false,
                        true))));
        InstanceBar heard = new InstanceBar();
        heard.add(1, InstanceSet.upTo(3));
        frames.add(frame(List.of(
                new SenderJournalPosition(-5, 70),
                new BarMessage.Request(1),
                new BarMessage.Page(2, 1, 0, heard),
                new LookupMessage.Question(1, 1, 5),
                new LookupMessage.Answer(1, InstanceState.decided(VALUE)),
                new CatchUpMessage.InGroup(1, new CatchUpMessage.Result(5, VALUE)))));
        return frames;
    }

    @Test
    void a_frame_comes_back_as_it_was() {
        assertThat(frames())
                .hasSizeGreaterThan(8)
                .allSatisfy(bytes -> assertThat(frame(read(bytes).parts())).isEqualTo(bytes));
        assertThat(read(frame(List.of(new SenderJournalPosition(-5, 70), wire.input(2, 1, 5, VALUE))))
                        .parts())
                .endsWith(new Frame.Input(2, 1, 5, VALUE));
    }

    @Tag("medium")
    @Test
    void mutated_frames_are_refused_or_have_the_token_and_the_declared_types() {
        assertMutatedFrames(50_000);
    }

    @Tag("heavy")
    @Test
    void so_are_a_million() {
        assertMutatedFrames(1_000_000);
    }

    private void assertMutatedFrames(int count) {
        List<byte[]> frames = frames();
        int refused = 0;
        for (long seed = 0; seed < count; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] sound = frames.get(random.nextInt(frames.size()));
            byte[] bytes =
                    Arrays.copyOf(sound, random.nextInt(8) > 0 ? sound.length : random.nextInt(1, 2 * sound.length));
            for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
                bytes[random.nextInt(bytes.length)] ^=
                        (byte) (random.nextBoolean() ? random.nextInt() : 1 << random.nextInt(8));
            }
            try {
                Frame frame = read(bytes);
                // to write casts each value to its type
                frame(frame.parts());
                if (!frame.token().equals(TOKEN)
                        && frame.parts().stream()
                                .anyMatch(part -> part instanceof Frame.Messages || part instanceof Frame.Input)) {
                    throw new IllegalStateException("read without the token");
                }
            } catch (MalformedException e) {
                refused++;
            } catch (RuntimeException | Error e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
        assertThat(refused).isBetween(count / 10, count / 10 * 9);
    }

    @Test
    void a_newer_version_is_named() {
        assertThatThrownBy(() -> read(new byte[] {3, 0}))
                .hasMessage("it has version 3 of the wire, and this Earshot has version 2");
    }

    record Shifted(int value) {
        Shifted {
            value++;
        }
    }

    record Masked(int value) {
        @Override
        public int value() {
            return 0;
        }
    }

    @Test
    void a_record_never_arrives_as_another_one() {
        Codec<Masked> masked = Codec.of(Masked.class);
        Codec<Shifted> shifted = Codec.of(Shifted.class);

        assertThat(masked.read(new ByteReader(masked.bytes(new Masked(5))))).isEqualTo(new Masked(5));
        assertThatThrownBy(() -> shifted.read(new ByteReader(shifted.bytes(new Shifted(5)))))
                .hasMessageEndingWith("changes the value that it is given");
    }
}
