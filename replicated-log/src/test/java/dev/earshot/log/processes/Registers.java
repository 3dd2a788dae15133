package dev.earshot.log.processes;

import dev.earshot.log.StateMachine;
import dev.earshot.log.history.Call;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Registers by key, and the numbers of all commands in the order in which they were applied. */
final class Registers implements StateMachine {
    /** After this command the state stays as it is, so that commands which are still under way cannot disturb a check. */
    static final String SEAL = "seal";

    private final Map<String, String> values = new TreeMap<>();
    private final List<Integer> applied = new ArrayList<>();
    private boolean isSealed;

    static byte[] command(int number, Call call) {
        return bytes(number + " " + call.kind() + " " + call.key() + " " + call.expected() + " " + call.argument());
    }

    static byte[] bytes(@Nullable String text) {
        return String.valueOf(text).getBytes(StandardCharsets.UTF_8);
    }

    static @Nullable String text(byte[] bytes) {
        return orNull(new String(bytes, StandardCharsets.UTF_8));
    }

    private static @Nullable String orNull(String word) {
        return word.equals("null") ? null : word;
    }

    @Override
    public byte[] apply(byte[] command) {
        String[] words = new String(command, StandardCharsets.UTF_8).split(" ", -1);
        isSealed |= words[0].equals(SEAL);
        if (isSealed) {
            return bytes(SEAL);
        }
        applied.add(Integer.valueOf(words[0]));
        Call call = new Call(Call.Kind.valueOf(words[1]), words[2], orNull(words[3]), orNull(words[4]));
        Call.Effect effect = call.on(values.get(call.key()));
        values.compute(call.key(), (key, old) -> effect.value());
        return bytes(effect.result());
    }

    @Override
    public byte[] query(byte[] key) {
        return bytes(values.get(new String(key, StandardCharsets.UTF_8)));
    }

    @Override
    public long digest() {
        return 31L * values.hashCode() + applied.size();
    }

    @Override
    public Snapshot snapshot() {
        Map<String, String> valuesThen = new TreeMap<>(values);
        List<Integer> appliedThen = List.copyOf(applied);
        boolean wasSealed = isSealed;
        return to -> {
            DataOutputStream out = new DataOutputStream(to);
            out.writeBoolean(wasSealed);
            out.writeInt(valuesThen.size());
            for (Map.Entry<String, String> entry : valuesThen.entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeUTF(entry.getValue());
            }
            out.writeInt(appliedThen.size());
            for (int number : appliedThen) {
                out.writeInt(number);
            }
        };
    }

    @Override
    public void restore(InputStream from) throws IOException {
        DataInputStream in = new DataInputStream(from);
        isSealed = in.readBoolean();
        values.clear();
        for (int left = in.readInt(); left > 0; left--) {
            values.put(in.readUTF(), in.readUTF());
        }
        applied.clear();
        for (int left = in.readInt(); left > 0; left--) {
            applied.add(in.readInt());
        }
    }

    /** The whole state in one line. */
    String line() {
        StringBuilder line = new StringBuilder(values.toString()).append(';');
        applied.forEach(number -> line.append(' ').append(number));
        return line.toString();
    }

    static List<Integer> appliedIn(String line) {
        return List.of(line.substring(line.indexOf(';') + 2).split(" ", -1)).stream()
                .map(Integer::valueOf)
                .toList();
    }
}
