package dev.earshot.runtime.faults;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The processes whose messages are altered, independently for each receiver. A message from a process to itself is
 * never altered.
 *
 * @param probability the probability that a liar's message is replaced by a random one, which may equal it
 * @param messages the possible replacements, for each opening round and then for each round of a phase
 * @param openingRounds how many rounds come once, before the first phase
 */
public record Lies(PidSet liars, double probability, List<Domains.OfMessages> messages, int openingRounds) {
    /** Nobody lies. */
    public static final Lies NONE = new Lies(PidSet.empty(), 0, List.of(), 0);

    /** Checks the probability. */
    public Lies {
        Probability.check("lying", probability);
        messages = List.copyOf(messages);
    }

    /**
     * Lies drawn from the messages that can be built from the algorithm's first n inputs.
     *
     * @throws IllegalArgumentException if it assumes that all messages arrive as they were sent, or none can be
     *     generated
     */
    public static Lies of(Protocol<?> protocol, int n, PidSet liars, double probability) {
        if (!protocol.isAltered()) {
            throw new IllegalArgumentException(protocol.name() + " has no claims about runs with altered messages");
        }
        List<Object> inputs = inputs(protocol, n);
        return new Lies(
                liars,
                probability,
                IntStream.range(0, protocol.rounds().size())
                        .mapToObj(kind -> Domains.ofMessages(protocol, kind, n, inputs))
                        .toList(),
                protocol.roundOrder().opening());
    }

    private static List<Object> inputs(Protocol<?> protocol, int n) {
        return protocol.inputs().domain(Math.max(2, n), n);
    }

    private boolean isLie(int from, RandomGenerator random) {
        return liars.contains(from) && random.nextDouble() < probability;
    }

    Object arriving(int from, int round, Object sent, RandomGenerator random) {
        if (!isLie(from, random)) {
            return sent;
        }
        RoundOrder order = new RoundOrder(openingRounds, messages.size() - openingRounds);
        return messages.get(order.place(round)).drawn(sent, random);
    }
}
