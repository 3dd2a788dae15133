package dev.earshot.runtime.codec;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The codecs of {@link UUID} and {@link Instant}. */
@NullMarked
enum JdkCodec implements ValueCodec {
    IDENTIFIER {
        @Override
        public void write(Object value, ByteWriter out) {
            out.writeBits(((UUID) value).getMostSignificantBits());
            out.writeBits(((UUID) value).getLeastSignificantBits());
        }

        @Override
        public Object read(ByteReader in) {
            return new UUID(in.readBits(), in.readBits());
        }
    },
    INSTANT {
        @Override
        public void write(Object value, ByteWriter out) {
            Instant time = (Instant) value;
            out.writeNumber(time.getEpochSecond());
            out.writeNumber(time.getNano());
        }

        @Override
        public Object read(ByteReader in) {
            return Instant.ofEpochSecond(
                    in.readNumber(Instant.MIN.getEpochSecond(), Instant.MAX.getEpochSecond()),
                    in.readNumber(0, 999_999_999));
        }
    }
}
