package dev.earshot.verifier.explore.state;

import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.lockstep.StateKey;
import dev.earshot.verifier.bytecode.tracing.TracedProtocol;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the live fields from what the code reads during one search, and checks that no forgotten field is among them.
 * Shared by all threads.
 *
 * <p>A field is <em>live</em> in a situation if some execution there reads it before it writes it, or if an update
 * carries it unwritten into a situation in which it is live. Claims, assumptions, {@code enough} and {@code output} are
 * executions too. A forgotten field holds a wrong value until it is written. Wherever that value is carried, it is read
 * only if the field is live where it was forgotten. So as long as no forgotten field is live, no execution has seen a wrong value, and each has
 * done what it does on the real fields.
 *
 * <p>In LastVoting, {@code vote} is read where {@code commit} is true. Every update that sets {@code commit} writes
 * {@code vote}, so {@code vote} is not live where {@code commit} is false.
 */
@NullMarked
public final class FieldTrace {
    /** Thrown before code reads a value that was forgotten. The search is void, even if the code catches this. */
    public static final class Stale extends Refinement {
        private static final long serialVersionUID = 1L;

        Stale() {
            super(What.FIELDS, "a field that was forgotten is read");
        }
    }

    /** What is known of one situation. */
    private static final class Node {
        final long forgotten;
        /** The situations from which updates lead here, with the fields that they have left unwritten. */
        final Map<Node, Long> carriedFrom = new HashMap<>();
        /** The local states that updates have led to. */
        final BitSet reached = new BitSet();

        boolean isUpdated;

        volatile long live;

        Node(long forgotten) {
            this.forgotten = forgotten;
        }
    }

    /** Watches the code that runs on one process object. */
    public final class Watch implements IntConsumer {
        private final Node node;
        private final int round;
        /** The fields that are neither known to be live nor written. */
        private long untouched;
        /** Other code than an update is refused if it changes a field, and whether a write does depends on the old value. */
        private boolean isUpdate;

        private Watch(int round, int local) {
            this.node = node(round, local);
            this.round = round;

            this.untouched = traced.traced() & ~node.live;
        }

        @Override
        public void accept(int access) {
            long field = 1L << (access < 0 ? ~access : access);
            if ((untouched & field) != 0) {
                untouched &= ~field;
                if (access >= 0 || !isUpdate) {
                    read(node, field);
                }
            }
        }

        /** The code that runs next is an update, whose writes are no reads. */
        public void beginUpdate() {
            isUpdate = true;
        }

        /** An update has led to this local state. */
        public void movedTo(int next) {
            carry(node, untouched, node(round + 1, next), next);
        }
    }

    private final TracedProtocol<?> traced;
    private final DeadFields dead;
    private final LocalStates locals;
    private final RoundOrder order;
    private final Map<DeadFields.Situation, Node> nodes = new HashMap<>();
    /** By place and local state. */
    private final @Nullable Node[][] known;

    private volatile boolean isStale;
    private volatile boolean isStopped;

    /** A trace for a search that forgets these fields. */
    public FieldTrace(TracedProtocol<?> traced, DeadFields dead, LocalStates locals) {
        this.traced = traced;
        this.dead = dead;
        this.locals = locals;
        this.order = traced.protocol().roundOrder();
        this.known = new Node[order.size()][64];
    }

    /** What the search forgets. */
    public DeadFields dead() {
        return dead;
    }

    /** Watches a process that has been given this local state, at the start of this round; null if the trace has stopped. */
    public @Nullable Watch watch(Object process, int round, int local) {
        Watch watch = isStopped ? null : new Watch(round, local);
        traced.listen(process, watch);
        return watch;
    }

    /** Watches no further process. Only a search that forgets nothing can do without the trace. */
    public void stop() {
        if (dead.anywhere() != 0) {
            throw new AssertionError("fields are forgotten, so their reads must be traced");
        }
        isStopped = true;
    }

    private synchronized Node node(int round, int local) {
        int place = order.place(round);
        if (local >= known[place].length) {
            known[place] = Arrays.copyOf(known[place], 2 * local);
        }
        Node node = known[place][local];
        if (node == null) {
            node = nodes.computeIfAbsent(dead.situation(place, locals.values(local)), it -> new Node(dead.in(it)));
            known[place][local] = node;
        }
        return node;
    }

    private synchronized void carry(Node from, long unwritten, Node to, int local) {
        from.isUpdated = true;
        to.reached.set(local);
        to.carriedFrom.merge(from, unwritten, (one, other) -> one | other);
        read(from, unwritten & to.live);
    }

    private synchronized void read(Node node, long fields) {
        spread(node, fields);
        if (isStale) {
            throw new Stale();
        }
    }

    private void spread(Node node, long fields) {
        long added = fields & ~node.live;
        if (added != 0) {
            node.live = node.live | added;
            isStale = isStale || (added & node.forgotten) != 0;
            node.carriedFrom.forEach((earlier, unwritten) -> spread(earlier, added & unwritten));
        }
    }

    /** Whether a forgotten field is live, so that nothing which the search has found counts. */
    public boolean isStale() {
        return isStale;
    }

    /** Whether updates have run in every situation that they lead to. Until then, a field may only seem dead. */
    public synchronized boolean isClosed() {
        return nodes.values().stream().allMatch(node -> node.carriedFrom.isEmpty() || node.isUpdated);
    }

    private Map<DeadFields.Situation, Long> live() {
        Map<DeadFields.Situation, Long> live = new HashMap<>();
        nodes.forEach((situation, node) -> live.put(situation, node.live));
        return live;
    }

    /** What the next search can forget after this one was stale: strictly less. */
    public synchronized DeadFields corrected() {
        return dead.without(live());
    }

    /** All that is not live so far; empty if to forget it would merge no further local states. */
    public synchronized Optional<DeadFields> improved() {
        Set<DeadFields.Situation> updated = new HashSet<>(nodes.keySet());
        updated.removeIf(situation -> !Objects.requireNonNull(nodes.get(situation)).isUpdated);
        DeadFields more = dead.allBut(live(), updated, traced.traced());
        Set<List<Object>> merged = new HashSet<>();
        Set<List<Object>> stored = new HashSet<>();
        for (Map.Entry<DeadFields.Situation, Node> entry : nodes.entrySet()) {
            int place = entry.getKey().place();
            for (int local : entry.getValue().reached.stream().toArray()) {
                merged.add(List.of(place, StateKey.of(more.reset(place, locals.values(local)))));
                stored.add(List.of(place, StateKey.of(dead.reset(place, locals.values(local)))));
            }
        }
        return merged.size() < stored.size() ? Optional.of(more) : Optional.empty();
    }
}
