package dev.earshot.runtime.faults;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each message of one sender random numbers of its own, which depend on its link, instance and round and not on what
 * else was sent. Two policies then see the same message lost or late. A message that is sent again gets new numbers.
 */
@NullMarked
final class CommonRandomNumbers {
    /** Messages of older conversations are still random, but no longer aligned. */
    private static final int MOST_CONVERSATIONS = 4096;

    private record Conversation(int to, int kind, long instance) {}

    private static final class Sent {
        int highestRound = Integer.MIN_VALUE;
        long repeats;
    }

    private final long seed;
    private final Map<Conversation, Sent> sent = new LinkedHashMap<>();
    private long forgotten = Long.MIN_VALUE;
    private long unaligned;
    private long message;
    private long copy;

    CommonRandomNumbers(long seed, int from) {
        this.seed = mix(seed, from);
        this.message = this.seed;
    }

    /** Turns to the next message; the numbers that decide whether it is duplicated. */
    SplittableRandom message(int to, int kind, long instance, int round) {
        message = mix(
                mix(mix(mix(mix(seed, to), kind), instance), round),
                repeat(new Conversation(to, kind, instance), round));
        copy = 0;
        return new SplittableRandom(message);
    }

    /** Turns to its next copy; the numbers that decide whether that is lost. */
    SplittableRandom copy() {
        return new SplittableRandom(mix(message, ++copy));
    }

    /** The numbers for the delay of that copy, however many its loss took. */
    SplittableRandom delay() {
        return new SplittableRandom(mix(message, -copy));
    }

    /** 0 for the first message of a round, and else a number that the conversation has not had. */
    private long repeat(Conversation conversation, int round) {
        Sent before = sent.get(conversation);
        if (before == null) {
            if (conversation.instance <= forgotten) {
                return --unaligned;
            }
            if (sent.size() == MOST_CONVERSATIONS) {
                Conversation oldest = sent.keySet().iterator().next();
                forgotten = Math.max(forgotten, oldest.instance);
                sent.remove(oldest);
            }
            before = new Sent();
            sent.put(conversation, before);
        }
        if (round <= before.highestRound) {
            return ++before.repeats;
        }
        before.highestRound = round;
        return 0;
    }

    private static long mix(long hash, long value) {
        return new SplittableRandom(hash ^ (value * 0xd1342543de82ef95L)).nextLong();
    }
}
