package dev.earshot.verifier.explore.step;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.BeyondLimits;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * What messages become on their way: each any other that can be made of the inputs; a map or a tree any of its shape.
 */
final class AlteredMessages<P extends RoundProcess<?, ?>> {
    /** A map or a tree is not altered in more ways than this. */
    private static final int MOST_OF_SHAPE = 1 << 16;

    /** Altered mailboxes are exponentially many, so they count as steps of the budget, so many at a time. */
    private static final int UNTIL_CHECKED = 1 << 12;

    private final Setup<P> setup;
    private final LocalStep<P> step;
    /** By the place of the round in the phase, the numbers of its messages; null as long as nobody asked. */
    private final int[][] messages;

    /** By the same place, how its messages are altered if they are not listed; else null. */
    private final Domains.Leaves[] leaves;

    /** By the same place, whether the list is taken to hold every message. */
    private final boolean[] isComplete;

    /** By the same place and the number of such a message, the numbers of all of its shape. */
    private final Map<List<Integer>, int[]> shapes = new HashMap<>();

    private long given;

    AlteredMessages(Setup<P> setup, LocalStep<P> step) {
        this.setup = setup;
        this.step = step;
        this.leaves = new Domains.Leaves[setup.order().size()];
        this.isComplete = new boolean[setup.order().size()];
        this.messages = new int[setup.order().size()][];
    }

    /**
     * Gives what can be received with some messages altered, in the mailbox itself, which is afterwards as it was.
     *
     * @param most the largest number altered; at least one is
     * @param honest as bits, the senders whose messages stay as they are
     * @throws BeyondLimits if not all messages of the round can be listed
     */
    void each(int round, int[] mailbox, int most, int honest, Runnable received) {
        int[] listed = of(round);
        int kind = setup.order().place(round);
        int[][] others = new int[mailbox.length][];
        for (int q = 0; q < mailbox.length && most > 0; q++) {
            if (isComplete[kind]) {
                requireListed(round, mailbox[q], listed);
            }
            boolean stays = mailbox[q] == 0 || (honest >>> q & 1) == 1;
            others[q] = stays ? new int[0] : leaves[kind] == null ? listed : ofShape(kind, mailbox[q]);
        }
        each(others, mailbox, 0, most, received);
    }

    /** Any sent message could replace another, so a list that lacks it is incomplete. */
    private void requireListed(int round, int sent, int[] others) {
        if (sent != 0 && Arrays.stream(others).noneMatch(message -> message == sent)) {
            throw new BeyondLimits("messages of " + name(round) + " cannot be enumerated: "
                    + StateFields.show(step.messageNumbered(sent))
                    + " is sent, but cannot be built from the inputs; use sample");
        }
    }

    private void each(int[][] others, int[] mailbox, int from, int most, Runnable received) {
        for (int q = from; q < mailbox.length && most > 0; q++) {
            int sent = mailbox[q];
            for (int message : others[q]) {
                if (message != sent) {
                    mailbox[q] = message;
                    if (++given % UNTIL_CHECKED == 0) {
                        step.deadline.spend(UNTIL_CHECKED);
                    }
                    received.run();
                    each(others, mailbox, q + 1, most - 1, received);
                }
            }
            mailbox[q] = sent;
        }
    }

    private int[] ofShape(int kind, int sent) {
        return shapes.computeIfAbsent(List.of(kind, sent), key -> {
            Object message = step.messageNumbered(sent);
            long[] ways = {1};
            leaves[kind].replaced(message, size -> {
                ways[0] *= size;
                if (ways[0] > MOST_OF_SHAPE) {
                    throw new BeyondLimits("a message of " + name(kind) + " can be altered in more than "
                            + MOST_OF_SHAPE + " ways; explore fewer processes or values, or sample");
                }
                return 0;
            });
            return IntStream.range(0, (int) ways[0])
                    .map(way -> step.number(leaves[kind].replaced(message, digits(way))))
                    .toArray();
        });
    }

    /** The digits of a number from the last one on, each to the base that is asked for. */
    private static IntUnaryOperator digits(int number) {
        int[] rest = {number};
        return base -> {
            int digit = rest[0] % base;
            rest[0] /= base;
            return digit;
        };
    }

    private String name(int round) {
        return setup.protocol().name() + "." + setup.protocol().roundName(round);
    }

    private int[] of(int round) {
        int kind = setup.order().place(round);
        if (messages[kind] == null) {
            messages[kind] = listed(kind);
        }
        return messages[kind];
    }

    private int[] listed(int kind) {
        Domains.OfMessages domain;
        try {
            domain = Domains.ofMessages(setup.protocol(), kind, setup.n(), setup.domain());
        } catch (IllegalArgumentException e) {
            throw new BeyondLimits(e.getMessage());
        }
        leaves[kind] = domain.leaves().orElse(null);
        isComplete[kind] = domain.complete();
        return domain.values().stream().mapToInt(step::number).toArray();
    }
}
