package dev.earshot.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Values of every type that messages may have, as bytes and back. */
class MessageCodecTest {
    enum Colour {
        RED,
        GREEN
    }

    sealed interface Shape<T> permits Dot, Box, Pair {}

    record Dot<T>() implements Shape<T> {}

    record Box<T>(T content, Optional<T> more) implements Shape<T> {}

    /** Has its own type in it. */
    record Pair<A>(Shape<A> left, List<Shape<A>> right) implements Shape<A> {}

    record Numbers(int a, long b, short c, byte d, char e, boolean f, double g, float h, Integer i, Pid p) {}

    record Picky(int even) {
        Picky {
            if (even % 2 != 0) {
                throw new IllegalArgumentException(even + " is odd");
            }
        }
    }

    record Everything<V>(V value, Shape<V> shape, Numbers numbers, String text, List<Colour> colours, Picky picky) {}

    /** Sends what it is to send, or a message of another type. */
    abstract static class Sending<M> extends RoundProcess<Integer, Integer> {
        int x;

        abstract Round<?> step();

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(step());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        abstract class Sent<T> extends Round<T> {
            @Override
            public void send(Outbox<T> out) {}

            @Override
            public void update(Mailbox<T> in) {}
        }
    }

    static final class OfEverything<V> extends Sending<V> {
        final class Step extends Sent<Everything<V>> {}

        @Override
        Round<?> step() {
            return new Step();
        }
    }

    static final class OfObjects extends Sending<Object> {
        final class Step extends Sent<Object> {}

        @Override
        Round<?> step() {
            return new Step();
        }
    }

    private static final MessageCodec CODEC =
            MessageCodec.of(Protocol.of(() -> new OfEverything<String>()), String.class);

    private static Everything<String> everything() {
        Shape<String> box = new Box<>("\ud800 is half a character", Optional.of(""));
        return new Everything<>(
                "value",
                new Pair<>(box, List.of(new Dot<>(), new Pair<>(new Dot<>(), List.of()), box)),
                new Numbers(
                        Integer.MIN_VALUE,
                        Long.MIN_VALUE,
                        Short.MAX_VALUE,
                        Byte.MIN_VALUE,
                        '\uffff',
                        true,
                        -0.0,
                        Float.NEGATIVE_INFINITY,
                        -1,
                        Pid.of(1000)),
                "x".repeat(1000),
                List.of(Colour.GREEN, Colour.RED),
                new Picky(2));
    }

    private static byte[] written(Object message) {
        ByteWriter out = new ByteWriter();
        CODEC.write(0, message, out);
        return out.take();
    }

    @Test
    void values_of_every_type_come_back_as_they_were() {
        ByteReader in = new ByteReader(written(everything()));

        assertThat(CODEC.read(0, in)).isEqualTo(everything());
        assertThat(in.remaining()).isZero();
    }

    @Test
    void bytes_that_end_early_are_refused_wherever_they_end() {
        byte[] bytes = written(everything());
        for (int length = 0; length < bytes.length; length++) {
            ByteReader cut = new ByteReader(java.util.Arrays.copyOf(bytes, length));
            assertThatThrownBy(() -> CODEC.read(0, cut)).as("%d bytes", length).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void what_a_constructor_refuses_is_refused() {
        byte[] bytes = written(everything());
        assertThat(bytes[bytes.length - 1]).isEqualTo((byte) 4);
        bytes[bytes.length - 1] = 2;

        assertThatThrownBy(() -> CODEC.read(0, new ByteReader(bytes)))
                .isInstanceOf(MalformedException.class)
                .hasMessage("the constructor of Picky refuses what it is given");
    }

    @Test
    void values_that_are_in_one_another_without_end_are_refused() {
        ByteWriter out = new ByteWriter();
        out.writeNumber(0);
        for (int i = 0; i < 100_000; i++) {
            // a pair, whose left one is a pair
            out.writeByte(2);
        }

        assertThatThrownBy(() -> CODEC.read(0, new ByteReader(out.take())))
                .isInstanceOf(MalformedException.class)
                .hasMessage("values are nested deeper than 256");
    }

    @Test
    void what_says_to_be_longer_than_the_bytes_takes_no_memory() {
        ByteWriter out = new ByteWriter();
        out.writeNumber(Integer.MAX_VALUE);

        assertThatThrownBy(() -> CODEC.read(0, new ByteReader(out.take())))
                .isInstanceOf(MalformedException.class)
                .hasMessage("2147483647 parts should follow byte 5, but only 0 bytes remain");
    }

    @Test
    void a_type_that_does_not_say_what_its_values_are_is_refused() {
        assertThatThrownBy(() -> MessageCodec.of(Protocol.of(OfObjects::new)))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("values of java.lang.Object cannot be written as bytes; messages are records, enums, sealed"
                        + " interfaces of these, boxed numbers, strings, UUID, Instant, Optional, collections and arrays, and a type parameter stands for one"
                        + " of them");
    }

    @Test
    void a_null_in_a_message_is_refused_by_name() {
        Box<String> empty = new Box<>(null, Optional.empty());
        Everything<String> message =
                new Everything<>("", empty, everything().numbers(), "", Collections.emptyList(), new Picky(0));

        assertThatThrownBy(() -> written(message))
                .isInstanceOf(ProtocolException.class)
                .hasMessageMatching("\\w+\\.\\w+\\.send: .*Box.content\\(\\) returns null in a message.*");
    }
}
