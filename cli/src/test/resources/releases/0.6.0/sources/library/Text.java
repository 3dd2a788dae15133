package library;

import dev.earshot.log.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** Appends each command to a text, and answers with all of it. */
public final class Text implements StateMachine {
    private String text = "";

    @Override
    public byte[] apply(byte[] command) {
        text += new String(command, StandardCharsets.UTF_8);
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Snapshot snapshot() {
        byte[] captured = text.getBytes(StandardCharsets.UTF_8);
        return out -> out.write(captured);
    }

    @Override
    public void restore(InputStream in) throws IOException {
        text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return text;
    }
}
