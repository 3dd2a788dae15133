package library;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.earshot.log.StateMachine;
import java.io.IOException;
import java.io.InputStream;

/** A state machine that joins its commands, and overrides every method. */
public final class Ledger implements StateMachine {
    private String text = "";
    private long time;

    public String text() {
        return text;
    }

    public boolean hasTime() {
        return time > 0;
    }

    @Override
    public byte[] apply(byte[] command) {
        text += new String(command, UTF_8);
        return text.getBytes(UTF_8);
    }

    @Override
    public void advance(long now) {
        time = now;
    }

    @Override
    public byte[] query(byte[] question) {
        return (new String(question, UTF_8) + text.length()).getBytes(UTF_8);
    }

    @Override
    public long digest() {
        return text.hashCode();
    }

    @Override
    public Snapshot snapshot() {
        byte[] captured = text.getBytes(UTF_8);
        return out -> out.write(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        text = new String(in.readAllBytes(), UTF_8);
    }
}
