package blocks;

import dev.earshot.log.LocalGroup;
import dev.earshot.log.Read;
import dev.earshot.log.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;

@SuppressWarnings({"MissingOverride", "DefaultCharset"})
// region first
public final class Counter implements StateMachine {
    private long sum;

    public byte[] apply(byte[] command) {
        sum += command[0];
        return Long.toString(sum).getBytes();
    }

    public Snapshot snapshot() {
        long captured = sum;
        return out -> new DataOutputStream(out).writeLong(captured);
    }

    public void restore(InputStream in) throws IOException {
        sum = new DataInputStream(in).readLong();
    }

    public static void main(String[] args) {
        try (LocalGroup group = LocalGroup.of(3)) {
            var logs = group.open("counter", Counter::new);
            var added = logs.get(1).append(new byte[] {5}).join();
            var read = logs.get(2).read(Read.LINEARIZABLE, it -> it.sum).join();
            System.out.println(new String(added.value()) + " at " + added.index() + ", read " + read.value());
        }
    }
}
// endregion
