package dev.earshot.log.simulation;

import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.history.Call;
import dev.earshot.log.history.History;
import dev.earshot.log.history.Linearizability;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The one true course of a log, as its members first reveal it. Whatever they do later is checked against it. */
final class LogOracle {
    final String log;
    final History history;
    /** The latest time of a committed batch. */
    long time;
    /** The machines that have no seat at the end of the run. They may go on asking for one. */
    final List<Machine> outsiders = new ArrayList<>();

    private final World world;
    private final List<Command> commands = new ArrayList<>();
    /** The position from 1 at which each command was applied, by its number. */
    private final Map<Integer, Integer> positions = new HashMap<>();

    private final List<Command> sequence = new ArrayList<>();
    private final List<Long> digests = new ArrayList<>(List.of(0L));
    private final Map<Long, LogBatch> slots = new HashMap<>();
    private final Set<Long> chunks = new HashSet<>();
    private final TreeMap<Long, Integer> positionAtIndex = new TreeMap<>();
    private long lineage;
    private long lastChange = -LogLimits.WINDOW;
    private int acknowledged;

    LogOracle(World world, String log) {
        this.world = world;
        this.log = log;
        this.history = new History(world.time::now);
    }

    Command newCommand(Call call, int after) {
        commands.add(new Command(commands.size(), call, after));
        return commands.get(commands.size() - 1);
    }

    Command command(int number) {
        return commands.get(number);
    }

    /** How many commands some member has applied. */
    int length() {
        return sequence.size();
    }

    /** How many commands clients know of, from answers and from reads that are not stale. */
    int acknowledged() {
        return acknowledged;
    }

    /** The last slot that may have changed the seats. */
    long lastChange() {
        return lastChange;
    }

    boolean hasCommitted() {
        return !slots.isEmpty();
    }

    void founded(String name, long claimed) {
        if (lineage == 0) {
            lineage = claimed;
        } else if (claimed != 0 && claimed != lineage) {
            world.violate(Check.ONE_FOUNDING, name + " is in a second founding of " + log, null);
        }
    }

    void committed(Member member, long slot, LogBatch value) {
        time = Math.max(time, value.time());
        LogBatch first = slots.putIfAbsent(slot, value);
        if (first != null) {
            world.check(
                    first.equals(value) && first.weight() == value.weight(),
                    Check.AGREEMENT,
                    () -> member + " commits " + value + " in slot " + slot + " of " + log + ", which has " + first);
            return;
        }
        for (BatchItem part : value.parts()) {
            if (part instanceof BatchItem.MemberJoined
                    || (part instanceof RequestChunk chunk && chunk.kind() == RequestChunk.Kind.CHANGE)) {
                lastChange = slot;
                world.count(Event.CHANGE_COMMITTED);
            }
            if (part instanceof RequestChunk chunk) {
                if (!chunks.add(chunk.session() + chunk.number())) {
                    world.count(Event.CHUNK_COMMITTED_AGAIN);
                }
            } else if (!(part instanceof BatchItem.Upgraded)) {
                world.count(part instanceof BatchItem.Takeover ? Event.TAKEOVER : Event.SEAT_TAKEN);
            }
        }
    }

    void applied(Member member, int position, Command command, long digest) {
        if (position <= sequence.size()) {
            Command first = sequence.get(position - 1);
            world.check(
                    first.equals(command) && digests.get(position) == digest,
                    Check.EQUAL_STATES,
                    () -> member + " applies " + command + " at position " + position + " of " + log
                            + " and reaches another state than the member that applied " + first + " there");
            return;
        }
        world.trace(member.name(), () -> log + " applies " + command + " at position " + position);
        Integer earlier = positions.put(command.number(), position);
        world.check(
                earlier == null,
                Check.AT_MOST_ONCE,
                () -> member + " applies " + command + " at the positions " + earlier + " and " + position);
        world.check(
                command.after() < 0 || positions.containsKey(command.after()),
                Check.SESSION_ORDER,
                () -> member + " applies " + command + " before " + command(command.after()));
        sequence.add(command);
        digests.add(digest);
    }

    void restored(Member member, int position, long digest) {
        world.trace(member.name(), () -> log + " restores a snapshot of " + position + " commands");
        world.check(
                position < digests.size() && digests.get(position) == digest,
                Check.EQUAL_STATES,
                () -> member + " restores a state that " + log + " never had at position " + position);
    }

    void answered(Command command, long index) {
        Integer position = positions.get(command.number());
        world.check(position != null, Check.DURABILITY, () -> command + " is answered, but was never applied");
        if (position != null) {
            indexed(index - 1, position - 1);
            indexed(index, position);
            acknowledged = Math.max(acknowledged, position);
        }
    }

    /** A read that began when clients knew of so many commands has seen the state at this position. */
    void read(Member member, int knownBefore, int position) {
        world.check(
                position >= knownBefore,
                Check.LINEARIZABILITY,
                () -> member + " reads " + log + " after " + position + " commands, but "
                        + sequence.get(knownBefore - 1) + " at position " + knownBefore
                        + " was acknowledged before the read began");
        acknowledged = Math.max(acknowledged, position);
    }

    /** Indexes also count changes and barriers, so they grow at least as fast as positions. */
    void indexed(long index, int position) {
        Map.Entry<Long, Integer> below = positionAtIndex.floorEntry(index);
        Map.Entry<Long, Integer> above = positionAtIndex.ceilingEntry(index);
        world.check(
                (below == null || fits(index - below.getKey(), position - below.getValue()))
                        && (above == null || fits(above.getKey() - index, above.getValue() - position)),
                Check.EQUAL_STATES,
                () -> "index " + index + " of " + log + " is at position " + position + ", which contradicts " + below
                        + " or " + above);
        positionAtIndex.put(index, position);
    }

    private static boolean fits(long indexes, int positions) {
        return 0 <= positions && positions <= indexes;
    }

    void checkHistory() {
        Linearizability.violation(history.operations())
                .ifPresent(why -> world.violate(Check.LINEARIZABILITY, "in " + log + ", " + why, null));
    }

    @Override
    public String toString() {
        return log;
    }
}
