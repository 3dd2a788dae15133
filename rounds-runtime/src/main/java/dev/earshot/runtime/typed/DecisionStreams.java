package dev.earshot.runtime.typed;

import akka.stream.BufferOverflowException;
import dev.earshot.runtime.instances.GapReader;
import dev.earshot.runtime.instances.InstanceHistory;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.node.NodeMachine;
import dev.earshot.runtime.node.ResultBacklog;
import dev.earshot.runtime.wire.InstanceSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The streams that read a member's decisions, each with a bounded backlog. One start of the member hands this object to
 * the next. So each result that becomes durable is published, or is looked up after the restart, or is named as a gap.
 */
final class DecisionStreams<O> {
    private static final class Reader<O> {
        final DecisionSubscription<?, O> stream;

        /** The instances that the stream has got or does not need. Kept only if it outlives restarts. */
        InstanceSet served;

        /** The retained decisions with which a stream starts enlarge its buffer. */
        int retained;

        /** The retained decisions that it has yet to get; null once it has all. */
        @Nullable
        ResultBacklog old;

        Reader(DecisionSubscription<?, O> stream) {
            this.stream = stream;
            this.served = InstanceSet.exact(1, stream.first().orElse(1) - 1);
        }

        int backlog() {
            return stream.queue().size() - retained;
        }

        boolean outlivesRestarts() {
            return stream.first().isPresent();
        }

        void offer(Decision<O> decision) {
            stream.offer(decision);
            if (old != null) {
                old.skip(0, decision.instance());
            }
            if (outlivesRestarts()) {
                served.add(decision.instance(), decision.instance());
            }
        }
    }

    private final String member;
    private final int buffer;
    private final int retainedBuffer;
    private final int limit;
    private final List<DecisionSubscription<?, O>> waiting = new ArrayList<>();
    private final List<Reader<O>> readers = new ArrayList<>();

    /** Results that wait for their sync. */
    private final Deque<Decision<O>> staged = new ArrayDeque<>();

    /** How many streams a restart has failed that were not run again, and the lowest instance that they have missed. */
    private int interrupted;

    private long firstMissed = Long.MAX_VALUE;

    private boolean restarted;

    /** For the streams that end with this start of the member. */
    private GapReader gaps = new GapReader();

    /** The revision of the history in which the readers had no gap; -1 if they must be checked anyway. */
    private long checked = -1;

    /** The limit leaves room for the results of the proposals that were accepted before the buffer was full. */
    DecisionStreams(String member, int buffer, int results, int mostOpen) {
        this.member = member;
        this.buffer = buffer;
        this.retainedBuffer = Math.min(buffer, results - results / 2);
        this.limit = 2 * buffer + mostOpen;
    }

    /** The stream starts at the first {@link #catchUp} after the member's admission. */
    void add(DecisionSubscription<?, O> stream) {
        waiting.removeIf(it -> it.ended().isDone());
        waiting.add(stream);
    }

    /** Starts new streams, and fails those that have a gap. All results of the machine must be durable. */
    void catchUp(NodeMachine<?> machine) {
        InstanceHistory history = machine.history().orElse(null);
        if (history == null || (history.revision() == checked && waiting.isEmpty() && !hasBacklog())) {
            return;
        }
        dropEnded();
        if (restarted) {
            restarted = false;
            readers.forEach(reader -> reader.old = new ResultBacklog(machine, reader.served));
        }
        readers.forEach(this::offerRetained);
        // an interrupted stream is checked only once, so it waits until it is known what is lost
        if (interrupted == 0 || !history.isLearning()) {
            waiting.forEach(stream -> start(new Reader<>(stream), machine, history));
            waiting.clear();
        }
        if (!hasBacklog() && !readers.stream().allMatch(Reader::outlivesRestarts)) {
            machine.nextGap(gaps).ifPresent(gap -> {
                var failure = new DecisionGapException(member, gap.first(), gap.last());
                readers.removeIf(reader -> ends(reader.stream, failure, true));
            });
        }
        readers.removeIf(reader -> reader.outlivesRestarts() && reader.old == null && failIfLost(reader, history));
        checked = history.revision();
    }

    /** Whether some stream has yet to get retained decisions. */
    boolean hasBacklog() {
        return !readers.isEmpty() && readers.stream().anyMatch(reader -> reader.old != null);
    }

    private void offerRetained(Reader<O> reader) {
        ResultBacklog old = reader.old;
        if (old != null) {
            int before = reader.stream.queue().size();
            old.deliver(reader.stream.queue()::size, it -> reader.offer(decision(it.instance(), it.value())));
            reader.retained = Math.max(reader.retained, reader.stream.queue().size() - before);
            reader.old = old.isEmpty() ? null : old;
        }
    }

    private void start(Reader<O> reader, NodeMachine<?> machine, InstanceHistory history) {
        reader.old = new ResultBacklog(machine, reader.served);
        offerRetained(reader);
        if (!reader.outlivesRestarts() && interrupted > 0) {
            InstanceSet lost = history.lostOf(InstanceSet.exact(firstMissed, Long.MAX_VALUE));
            firstMissed = --interrupted == 0 ? Long.MAX_VALUE : firstMissed;
            if (lost.runs() > 0) {
                reader.stream.fail(new DecisionGapException(member, lost.first(0), lost.highest()));
                return;
            }
        }
        readers.add(reader);
    }

    /** The gap begins at the lowest instance that the stream lacks, since its reader goes on above the gap. */
    private boolean failIfLost(Reader<O> reader, InstanceHistory history) {
        InstanceSet lacking = reader.served.complement().without(history.skipped());
        reader.served = lacking.complement();
        InstanceSet lost = history.lostOf(lacking);
        if (lost.runs() > 0) {
            reader.stream.fail(new DecisionGapException(member, lacking.first(0), lost.highest()));
        }
        return lost.runs() > 0;
    }

    @SuppressWarnings("unchecked")
    Decision<O> decision(long instance, Object value) {
        return new Decision<>(0, instance, (O) value);
    }

    private void dropEnded() {
        readers.removeIf(reader -> reader.stream.ended().isDone());
    }

    boolean isBehind() {
        dropEnded();
        return !readers.isEmpty()
                && readers.stream().anyMatch(it -> it.backlog() >= (it.outlivesRestarts() ? retainedBuffer : buffer));
    }

    void stage(long instance, Object result) {
        staged.add(decision(instance, result));
    }

    void endedWithoutResult() {
        checked = -1;
    }

    /** The oldest staged result is durable. */
    void publishNext() {
        publish(staged.remove());
    }

    private void publish(Decision<O> decision) {
        dropEnded();
        readers.removeIf(reader -> reader.stream.wants(decision.instance()) && !deliver(decision, reader));
        missed(decision.instance());
    }

    private void missed(long instance) {
        if (interrupted > 0) {
            firstMissed = Math.min(firstMissed, instance);
        }
    }

    private boolean deliver(Decision<O> decision, Reader<O> reader) {
        if (reader.backlog() < limit) {
            reader.offer(decision);
            return true;
        }
        reader.stream.fail(
                new BufferOverflowException("the stream fell " + limit + " decisions behind, and lacks instance "
                        + decision.instance()
                        + " and all that were decided later; resume it with decisionsFrom, or raise stream-buffer"));
        return false;
    }

    /** Fails the streams that end with this start of the member. Returns whether the next start needs this object. */
    boolean interrupt(RuntimeException reason, boolean restarts) {
        dropEnded();
        int before = readers.size();
        readers.removeIf(reader -> ends(reader.stream, reason, restarts));
        waiting.removeIf(stream -> ends(stream, reason, restarts));
        interrupted += before - readers.size();
        // a sync that has failed may have stored them
        staged.forEach(decision -> missed(decision.instance()));
        restarted = true;
        gaps = new GapReader();
        checked = -1;
        staged.clear();
        return restarts && interrupted + readers.size() + waiting.size() > 0;
    }

    private static boolean ends(DecisionSubscription<?, ?> stream, RuntimeException reason, boolean restarts) {
        boolean ends = !restarts || stream.first().isEmpty();
        if (ends) {
            stream.fail(reason);
        }
        return ends;
    }
}
