package dev.earshot.runtime.instances;

import dev.earshot.runtime.wire.Reply;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The proposals of clients that wait for a place at a full member. The lowest goes first, whichever client it is from. So
 * all members take the same ones, and no client runs so far ahead that the numbers of another count as skipped.
 */
final class WaitingProposals {
    /** The proposals that peers forward share one queue, with the room of so many clients. */
    private static final int FORWARDED_CLIENTS = 16;

    /** @param client the connection that gets the reply; null if a peer has forwarded the proposal */
    record Proposal(InstanceId name, Object input, @Nullable Consumer<Reply> client) {}

    private final int mostOfEach;

    /** No client has an empty queue. */
    private final Map<@Nullable Consumer<Reply>, NavigableMap<InstanceId, Proposal>> byClient = new LinkedHashMap<>();

    WaitingProposals(int mostOfEach) {
        this.mostOfEach = mostOfEach;
    }

    boolean isEmpty() {
        return byClient.isEmpty();
    }

    /** Returns false if the client has too many. A repeated proposal keeps its first input. */
    boolean add(Proposal proposal) {
        var queue = byClient.computeIfAbsent(proposal.client(), any -> new TreeMap<>());
        if (queue.size() < (proposal.client() == null ? FORWARDED_CLIENTS : 1) * mostOfEach) {
            queue.putIfAbsent(proposal.name(), proposal);
        }
        return queue.containsKey(proposal.name());
    }

    boolean has(InstanceId name) {
        return byClient.values().stream().anyMatch(queue -> queue.containsKey(name));
    }

    /** Offers the proposals, the lowest first, until one is not taken. */
    void offer(Predicate<Proposal> takes) {
        while (!isEmpty()) {
            var queue = byClient.values().stream()
                    .min((one, other) -> one.firstKey().compareTo(other.firstKey()))
                    .orElseThrow();
            Proposal lowest = queue.firstEntry().getValue();
            if (!takes.test(lowest)) {
                return;
            }
            queue.remove(lowest.name());
            if (queue.isEmpty()) {
                byClient.remove(lowest.client());
            }
        }
    }

    /** Drops the proposals of a client. */
    void forget(Consumer<Reply> client) {
        byClient.remove(client);
    }
}
