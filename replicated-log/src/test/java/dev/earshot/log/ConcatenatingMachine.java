package dev.earshot.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;

/** A state machine that concatenates its commands. It answers with the length so far, and throws on "throw". */
class ConcatenatingMachine implements StateMachine {
    final StringBuilder text = new StringBuilder();
    int restores;

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    String text() {
        return text.toString();
    }

    @Override
    public byte[] apply(byte[] command) {
        String added = new String(command, UTF_8);
        if (added.equals("throw")) {
            throw new ArithmeticException("planted");
        }
        return bytes(Integer.toString(text.append(added).length()));
    }

    @Override
    public Snapshot snapshot() {
        String captured = text();
        return out -> out.write(bytes(captured));
    }

    @Override
    public void restore(InputStream in) throws IOException {
        restores++;
        text.setLength(0);
        text.append(new String(in.readAllBytes(), UTF_8));
    }

    @Override
    public long digest() {
        return text().hashCode();
    }
}
