package dev.earshot.log.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.RecvByteBufAllocator;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ReceiveBufferTest {
    private final ReceiveBuffer inbound = new ReceiveBuffer();
    private final RecvByteBufAllocator.ExtendedHandle handle = inbound.newHandle();

    @Test
    void bytes_come_out_as_they_came_in_whatever_the_pieces() {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            byte[] stream = new byte[1 << 20];
            random.nextBytes(stream);
            ByteBuf socket = Unpooled.wrappedBuffer(stream);
            ByteBuf taken = Unpooled.buffer(stream.length);
            int envelope = 1;
            while (taken.isWritable()) {
                int arrived = Math.min(socket.readableBytes(), 1 + random.nextInt(1 << random.nextInt(19)));
                if (seed % 2 == 0) {
                    read(socket, arrived);
                } else {
                    inbound.add(socket.readRetainedSlice(arrived));
                }
                while (envelope > 0 && inbound.bytes().readableBytes() >= envelope) {
                    taken.writeBytes(inbound.bytes(), envelope);
                    envelope = Math.min(taken.writableBytes(), 1 + random.nextInt(1 << random.nextInt(19)));
                }
                inbound.awaits(envelope - inbound.bytes().readableBytes());
                if (random.nextBoolean()) {
                    inbound.shrink();
                }
            }

            assertThat(taken.equals(Unpooled.wrappedBuffer(stream)))
                    .as("seed %d", seed)
                    .isTrue();
            assertThat(socket.refCnt()).isOne();
        }
        inbound.release();
    }

    @Test
    void a_length_that_is_only_claimed_takes_no_memory() {
        ByteBuf socket = Unpooled.wrappedBuffer(new byte[100]);
        for (int i = 0; i < 10; i++) {
            read(socket, 10);
            inbound.awaits(FrameFormat.LARGEST);
        }
        ByteBuf bytes = inbound.bytes();

        assertThat(bytes.capacity()).isLessThanOrEqualTo(4096);
        inbound.release();
        assertThat(bytes.refCnt()).isZero();
    }

    /** As Netty reads from a socket. */
    private void read(ByteBuf socket, int arrived) {
        ByteBuf into = handle.allocate(ByteBufAllocator.DEFAULT);
        handle.attemptedBytesRead(into.writableBytes());
        int count = Math.min(arrived, handle.attemptedBytesRead());
        handle.lastBytesRead(count);
        inbound.add(into.writeBytes(socket, count));
    }
}
