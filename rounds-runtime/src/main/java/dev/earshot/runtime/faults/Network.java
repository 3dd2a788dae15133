package dev.earshot.runtime.faults;

import java.util.List;
import java.util.Objects;

/**
 * What all links do to messages between processes, as data; the parts do not depend on each other. A message first
 * queues for its link, may then be lost, and is then delayed. A duplicate goes through these steps independently.
 *
 * @param links how long messages take
 * @param loss how they are lost
 * @param duplication the probability that a message is sent twice, from 0 to 1
 * @param capacity how many a link carries
 * @param fifo whether links keep the order: a message arrives no sooner than those that were sent before it
 * @param adversary the adversary that attacks coordinators
 * @param linkLosses the links that have a loss of their own; the last entry that has a link counts
 */
public record Network(
        Links links,
        Loss loss,
        double duplication,
        Capacity capacity,
        boolean fifo,
        Adversary adversary,
        List<LinkLoss> linkLosses) {
    /** Nothing happens to messages. */
    public static final Network FAULTLESS =
            new Network(Links.NONE, Loss.NONE, 0, Capacity.UNLIMITED, false, Adversary.NONE, List.of());

    /** Checks that all is there. */
    public Network {
        Objects.requireNonNull(links, "links");
        Objects.requireNonNull(loss, "loss");
        Objects.requireNonNull(capacity, "capacity");
        Objects.requireNonNull(adversary, "adversary");
        Probability.check("duplication", duplication);
        linkLosses = List.copyOf(linkLosses);
    }

    /** How messages from one process to another are lost. */
    public Loss loss(int from, int to) {
        for (int i = linkLosses.size() - 1; i >= 0; i--) {
            if (linkLosses.get(i).links().contains(from, to)) {
                return linkLosses.get(i).loss();
            }
        }
        return loss;
    }

    /** The same with these losses on single links. */
    public Network withLinkLosses(List<LinkLoss> other) {
        return new Network(links, loss, duplication, capacity, fifo, adversary, other);
    }

    /** The same with these delays. */
    public Network withLinks(Links other) {
        return new Network(other, loss, duplication, capacity, fifo, adversary, linkLosses);
    }

    /** The same with these losses. */
    public Network withLoss(Loss other) {
        return new Network(links, other, duplication, capacity, fifo, adversary, linkLosses);
    }

    /** The same with this probability that a message is sent twice. */
    public Network withDuplication(double other) {
        return new Network(links, loss, other, capacity, fifo, adversary, linkLosses);
    }

    /** The same with this capacity of links. */
    public Network withCapacity(Capacity other) {
        return new Network(links, loss, duplication, other, fifo, adversary, linkLosses);
    }

    /** The same with links that keep the order, or do not. */
    public Network withFifo(boolean other) {
        return new Network(links, loss, duplication, capacity, other, adversary, linkLosses);
    }

    /** The same with this adversary. */
    public Network withAdversary(Adversary other) {
        return new Network(links, loss, duplication, capacity, fifo, other, linkLosses);
    }
}
