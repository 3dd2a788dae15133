package dev.earshot.log.simulation;

import dev.earshot.log.history.Call;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A call on its way into a log. Its bytes are its number in the {@link LogOracle}, and padding.
 *
 * @param after the command that the same session had sent before and was still waiting for, or -1
 */
record Command(int number, Call call, int after) {
    byte[] bytes(int padding) {
        return ByteBuffer.allocate(Integer.BYTES + padding).putInt(number).array();
    }

    static int numberIn(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getInt();
    }

    static byte[] answer(@Nullable String result) {
        return result == null ? new byte[0] : result.getBytes(StandardCharsets.UTF_8);
    }

    static @Nullable String result(byte[] answer) {
        return answer.length == 0 ? null : new String(answer, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return "#" + number + " " + call;
    }
}
