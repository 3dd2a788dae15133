package dev.earshot.runtime.typed;

import akka.stream.BufferOverflowException;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.node.History;
import dev.earshot.runtime.node.NodeMachine;
import dev.earshot.runtime.wire.InstanceSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The streams that read a member's decisions, each with a bounded backlog. One start of the member hands this object to
 * the next. So each result that becomes durable is published, or is looked up after the restart, or is named as a gap.
 */
final class DecisionStreams<O> {
    /** The retained decisions with which a stream starts enlarge its buffer. */
    private record Reader<O>(Subscription<?, O> stream, int retained) {
        int backlog() {
            return stream.queue().size() - retained;
        }

        boolean outlivesRestarts() {
            return stream.first().isPresent();
        }
    }

    private final String member;
    private final int buffer;
    private final int retainedBuffer;
    private final int limit;
    private final List<Subscription<?, O>> waiting = new ArrayList<>();
    private final List<Reader<O>> readers = new ArrayList<>();

    /** Results that wait for their sync. */
    private final Deque<Decision<O>> staged = new ArrayDeque<>();

    /** Instances that have ended without a published result. */
    private final SortedSet<Long> unpublished = new TreeSet<>();

    /** How many streams a restart has failed that were not run again, and the lowest instance that they have missed. */
    private int interrupted;

    private long firstMissed = Long.MAX_VALUE;

    /** Whether the member has started without its journal, and the readers have not been told what that has lost. */
    private boolean amnesic;

    /** The limit leaves room for the results of the proposals that were accepted before the buffer was full. */
    DecisionStreams(String member, int buffer, int results, int mostOpen) {
        this.member = member;
        this.buffer = buffer;
        this.retainedBuffer = Math.min(buffer, (results + 1) / 2);
        this.limit = 2 * buffer + mostOpen;
    }

    /** The stream starts at the first {@link #catchUp} after the member's admission. */
    void add(Subscription<?, O> stream) {
        waiting.removeIf(it -> it.ended().isDone());
        waiting.add(stream);
    }

    void startedWithoutJournal() {
        amnesic = true;
    }

    /** Settles unpublished instances, and starts new streams. All results of the machine must be durable. */
    void catchUp(NodeMachine<?> machine) {
        if (amnesic || !waiting.isEmpty() || !unpublished.isEmpty()) {
            machine.history(0).ifPresent(history -> {
                if (amnesic) {
                    amnesic = false;
                    readers.removeIf(reader -> failIfLost(reader.stream(), history));
                }
                settle(history);
                waiting.forEach(stream -> start(stream, machine.results(), history));
                waiting.clear();
            });
        }
    }

    private void settle(History history) {
        for (long instance : unpublished) {
            Object result = history.result(instance);
            if (result != null) {
                publish(decision(instance, result));
            }
        }
        unpublished.removeIf(instance -> !history.isLost(instance));
        readers.removeIf(reader -> {
            SortedSet<Long> lost = unpublished.tailSet(reader.stream().first().orElse(Long.MAX_VALUE));
            if (!lost.isEmpty()) {
                reader.stream().fail(new DecisionGapException(member, lost.first(), lost.last()));
            }
            return !lost.isEmpty();
        });
        unpublished.clear();
    }

    private void start(Subscription<?, O> stream, List<Decision<Object>> results, History history) {
        dropEnded();
        var retained =
                results.stream().filter(it -> stream.wants(it.instance())).toList();
        retained.forEach(it -> stream.offer(decision(it.instance(), it.value())));
        if (!failIfLost(stream, history)) {
            readers.add(new Reader<>(stream, retained.size()));
        }
        if (stream.first().isEmpty() && interrupted > 0 && --interrupted == 0) {
            firstMissed = Long.MAX_VALUE;
        }
    }

    private boolean failIfLost(Subscription<?, O> stream, History history) {
        InstanceSet lost = history.lostFrom(stream.first().orElse(firstMissed));
        if (lost.runs() > 0) {
            stream.fail(new DecisionGapException(member, lost.first(0), lost.highest()));
        }
        return lost.runs() > 0;
    }

    @SuppressWarnings("unchecked")
    Decision<O> decision(long instance, Object value) {
        return new Decision<>(0, instance, (O) value);
    }

    private void dropEnded() {
        readers.removeIf(reader -> reader.stream().ended().isDone());
    }

    boolean isBehind() {
        dropEnded();
        return !readers.isEmpty()
                && readers.stream().anyMatch(it -> it.backlog() >= (it.outlivesRestarts() ? retainedBuffer : buffer));
    }

    void stage(long instance, Object result) {
        staged.add(decision(instance, result));
    }

    void endedWithoutResult(long instance) {
        unpublished.add(instance);
    }

    /** The oldest staged result is durable. */
    void publishNext() {
        publish(staged.remove());
    }

    private void publish(Decision<O> decision) {
        dropEnded();
        readers.removeIf(reader -> reader.stream().wants(decision.instance()) && !deliver(decision, reader));
        missed(decision.instance());
    }

    private void missed(long instance) {
        if (interrupted > 0) {
            firstMissed = Math.min(firstMissed, instance);
        }
    }

    private boolean deliver(Decision<O> decision, Reader<O> reader) {
        if (reader.backlog() < limit) {
            reader.stream().offer(decision);
            return true;
        }
        reader.stream()
                .fail(new BufferOverflowException("the stream fell " + limit + " decisions behind, and lacks instance "
                        + decision.instance()
                        + " and all that were decided later; resume it with decisionsFrom, or raise stream-buffer"));
        return false;
    }

    /** Fails the streams that end with this start of the member. Returns whether the next start needs this object. */
    boolean interrupt(RuntimeException reason, boolean restarts) {
        dropEnded();
        int before = readers.size();
        readers.removeIf(reader -> ends(reader.stream(), reason, restarts));
        waiting.removeIf(stream -> ends(stream, reason, restarts));
        interrupted += before - readers.size();
        // a sync that has failed may have stored them
        for (Decision<O> decision : staged) {
            unpublished.add(decision.instance());
            missed(decision.instance());
        }
        staged.clear();
        return restarts && interrupted + readers.size() + waiting.size() > 0;
    }

    private static boolean ends(Subscription<?, ?> stream, RuntimeException reason, boolean restarts) {
        boolean ends = !restarts || stream.first().isEmpty();
        if (ends) {
            stream.fail(reason);
        }
        return ends;
    }
}
