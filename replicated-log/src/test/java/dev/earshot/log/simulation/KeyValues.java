package dev.earshot.log.simulation;

import dev.earshot.log.history.Call;
import dev.earshot.log.ports.StateMachinePort;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state machine of a run. It reports each of its states to the {@link LogOracle}. */
final class KeyValues implements StateMachinePort {
    private final World world;
    private final LogOracle ledger;
    private final Member member;
    private final TreeMap<String, String> values = new TreeMap<>();
    private int applied;
    private long millis;
    private long chain;

    /** Of the commands with a negative number, which change nothing and ask for an answer of that length. */
    long idleBytes;

    KeyValues(World world, LogOracle ledger, Member member) {
        this.world = world;
        this.ledger = ledger;
        this.member = member;
    }

    @Nullable
    String get(String key) {
        return values.get(key);
    }

    /** How many commands the state holds. */
    int applied() {
        return applied;
    }

    @Override
    public void advance(long to) {
        world.check(to >= millis, Check.EQUAL_STATES, () -> "the time in the log falls at " + member);
        millis = to;
    }

    @Override
    public byte[] apply(byte[] bytes) {
        if (Command.numberIn(bytes) < 0) {
            idleBytes += bytes.length;
            world.locks.applied(bytes, millis);
            return new byte[-Command.numberIn(bytes)];
        }
        Command command = ledger.command(Command.numberIn(bytes));
        String key = command.call().key();
        Call.Effect effect = command.call().on(values.get(key));
        values.compute(key, (same, old) -> effect.value());
        chain = 31 * (31 * (31 * chain + command.number()) + millis) + bytes.length;
        ledger.applied(member, ++applied, command, digest());
        return Command.answer(effect.result());
    }

    @Override
    public byte[] prolong(byte[] command, long by) {
        return LockExpiryCheck.prolonged(command, by);
    }

    @Override
    public long digest() {
        return chain + values.hashCode();
    }

    @Override
    public Capture snapshot() {
        world.count(Event.SNAPSHOT_TAKEN);
        world.trace(member.name(), () -> ledger + " takes a snapshot of " + applied + " commands");
        long[] numbers = {applied, millis, chain};
        Map<String, String> copy = new TreeMap<>(values);
        return to -> {
            DataOutputStream out = new DataOutputStream(to);
            for (long number : numbers) {
                out.writeLong(number);
            }
            out.writeInt(copy.size());
            for (Map.Entry<String, String> entry : copy.entrySet()) {
                out.writeUTF(entry.getKey());
                out.writeUTF(entry.getValue());
            }
            out.write(new byte[world.scenario.ballast()]);
        };
    }

    @Override
    public void restore(InputStream from) throws IOException {
        DataInputStream in = new DataInputStream(from);
        int before = applied;
        applied = (int) in.readLong();
        millis = in.readLong();
        chain = in.readLong();
        values.clear();
        for (int i = in.readInt(); i > 0; i--) {
            values.put(in.readUTF(), in.readUTF());
        }
        in.readFully(new byte[world.scenario.ballast()]);
        world.check(applied >= before, Check.EQUAL_STATES, () -> member + " goes back to an older snapshot");
        world.count(member.isOpening() ? Event.SNAPSHOT_RECOVERED : Event.SNAPSHOT_INSTALLED);
        ledger.restored(member, applied, digest());
    }
}
