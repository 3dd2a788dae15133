package dev.earshot.runtime.instances;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.InstanceState.Kind;
import dev.earshot.runtime.wire.LookupMessage;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;

/**
 * Asks the peers what they have of single instances, and answers their questions. A lookup ends with the first result,
 * when no further answer is needed, or after two seconds. It starts no instance, here or there.
 */
public final class InstanceLookups {
    private static final long REPEAT_NANOS = 250_000_000;
    private static final long PATIENCE_NANOS = 2_000_000_000;

    /** What each peer that has answered has of an instance. */
    record Findings(SortedMap<Integer, InstanceState> byPeer) {
        int count(Kind kind) {
            return (int)
                    byPeer.values().stream().filter(it -> it.kind() == kind).count();
        }
    }

    private record Lookup(
            LookupMessage.Question question,
            long since,
            Findings found,
            Predicate<Findings> suffice,
            Consumer<Findings> then) {}

    private final PidSet peers;
    private final boolean tells;
    private final OpenInstances<?> undecided;
    private final IntFunction<MemberMachine<?>> machines;
    private final PeerPort port;
    private final Predicate<InstanceId> awaitsRoom;
    private final Map<Long, Lookup> open = new LinkedHashMap<>();
    private PidSet suspected = PidSet.empty();
    private long nextTicket;
    private long nextRepeat = Long.MIN_VALUE;

    /**
     * @param tells whether the result of one process stands for all
     * @param awaitsRoom whether only a lack of room has kept the member out of an instance
     * @param firstTicket is random, since a late answer to a question of an earlier start must match no lookup
     */
    public InstanceLookups(
            PidSet peers,
            boolean tells,
            OpenInstances<?> undecided,
            IntFunction<MemberMachine<?>> machines,
            PeerPort port,
            Predicate<InstanceId> awaitsRoom,
            long firstTicket) {
        this.nextTicket = firstTicket;
        this.peers = peers;
        this.tells = tells;
        this.undecided = undecided;
        this.machines = machines;
        this.port = port;
        this.awaitsRoom = awaitsRoom;
    }

    /** The number of lookups that have not ended. */
    public int size() {
        return open.size();
    }

    /** What this member has of the instance. A result among the undecided is not durable yet. */
    InstanceState stateOf(InstanceId name) {
        if (undecided.get(name) != null) {
            return InstanceState.of(Kind.RUNNING);
        }
        MemberMachine<?> machine = machines.apply(name.group());
        Object result = machine.result(name.instance());
        if (result != null) {
            return InstanceState.decided(result);
        }
        return InstanceState.of(machine.hasUsed(name.instance()) ? Kind.GONE : Kind.UNUSED);
    }

    /**
     * @param suffice whether the findings make the answers of suspected peers unnecessary
     * @param then gets the findings once, at once or in a later turn
     */
    void ask(InstanceId name, long now, Predicate<Findings> suffice, Consumer<Findings> then) {
        var question = new LookupMessage.Question(nextTicket++, name.group(), name.instance());
        Lookup lookup = new Lookup(question, now, new Findings(new TreeMap<>()), suffice, then);
        open.put(question.ticket(), lookup);
        sendOrEnd(lookup, now);
    }

    /** The peers that have not answered. */
    List<Pid> owingAnswers(Findings found) {
        return peers.stream()
                .filter(it -> !found.byPeer().containsKey(it.index()))
                .toList();
    }

    private List<Pid> awaited(Lookup lookup) {
        return owingAnswers(lookup.found()).stream()
                .filter(it -> !suspected.contains(it) || !lookup.suffice().test(lookup.found()))
                .toList();
    }

    private void sendOrEnd(Lookup lookup, long now) {
        List<Pid> awaited = awaited(lookup);
        if (awaited.isEmpty() || now - lookup.since() >= PATIENCE_NANOS) {
            end(lookup);
            return;
        }
        for (Pid peer : awaited) {
            if (port.isLinked(peer.index())) {
                port.send(peer.index(), lookup.question());
            }
        }
    }

    private void end(Lookup lookup) {
        open.remove(lookup.question().ticket());
        lookup.then().accept(lookup.found());
    }

    public void receive(int from, LookupMessage message) {
        if (message instanceof LookupMessage.Question question) {
            answer(from, question);
        } else if (message instanceof LookupMessage.Answer answer) {
            Lookup lookup = open.get(answer.ticket());
            if (lookup != null) {
                lookup.found().byPeer().put(from, answer.state());
                if (answer.state().result() != null || awaited(lookup).isEmpty()) {
                    end(lookup);
                }
            }
        }
    }

    private void answer(int to, LookupMessage.Question question) {
        InstanceId name = new InstanceId(question.group(), question.instance());
        InstanceState state = stateOf(name);
        if (state.kind() == Kind.UNUSED && awaitsRoom.test(name)) {
            state = InstanceState.of(Kind.RUNNING);
        }
        boolean withheld = state.kind() == Kind.DECIDED && !tells;
        if (withheld || !port.send(to, new LookupMessage.Answer(question.ticket(), state))) {
            port.send(to, new LookupMessage.Answer(question.ticket(), InstanceState.of(Kind.GONE)));
        }
    }

    /** Lookups wait for these processes only if the other answers do not suffice. */
    public void suspect(PidSet silent) {
        suspected = silent;
    }

    /** Repeats the questions that have no answer, and ends the lookups that have waited long enough. */
    public void tick(long now) {
        if (!open.isEmpty() && now >= nextRepeat) {
            nextRepeat = now + REPEAT_NANOS;
            open.values().stream()
                    .takeWhile(it -> now - it.since() >= REPEAT_NANOS)
                    .toList()
                    .forEach(it -> sendOrEnd(it, now));
        }
    }
}
