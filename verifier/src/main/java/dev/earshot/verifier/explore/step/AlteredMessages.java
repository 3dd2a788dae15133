package dev.earshot.verifier.explore.step;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.BeyondLimits;
import java.util.Arrays;

/** What messages become on their way: each any other that can be made of the inputs. */
final class AlteredMessages<P extends RoundProcess<?, ?>> {
    private final Setup<P> setup;
    private final LocalStep<P> step;
    /** By the place of the round in the phase, the numbers of its messages; null as long as nobody asked. */
    private final int[][] messages;

    AlteredMessages(Setup<P> setup, LocalStep<P> step) {
        this.setup = setup;
        this.step = step;
        this.messages = new int[setup.roundsPerPhase()][];
    }

    /**
     * Gives what can be received with some messages altered, in the mailbox itself, which is afterwards as it was.
     *
     * @param most the largest number altered; at least one is
     * @param honest as bits, the senders whose messages stay as they are
     * @throws BeyondLimits if not all messages of the round can be listed
     */
    void each(int round, int[] mailbox, int most, int honest, Runnable received) {
        int[] others = of(round);
        for (int q = 0; q < mailbox.length && most > 0; q++) {
            requireListed(round, mailbox[q], others);
        }
        each(others, mailbox, 0, most, honest, received);
    }

    /** What is sent others could receive in place of theirs, so a list without it is not complete. */
    private void requireListed(int round, int sent, int[] others) {
        if (sent != 0 && Arrays.stream(others).noneMatch(message -> message == sent)) {
            throw new BeyondLimits("messages of " + name(round) + " may be altered into more than can be made of the"
                    + " inputs, as " + StateFields.show(step.messageNumbered(sent))
                    + " is sent and cannot; sample such algorithms");
        }
    }

    private static void each(int[] others, int[] mailbox, int from, int most, int honest, Runnable received) {
        for (int q = from; q < mailbox.length && most > 0; q++) {
            int sent = mailbox[q];
            for (int message : sent == 0 || (honest >>> q & 1) == 1 ? new int[0] : others) {
                if (message != sent) {
                    mailbox[q] = message;
                    received.run();
                    each(others, mailbox, q + 1, most - 1, honest, received);
                }
            }
            mailbox[q] = sent;
        }
    }

    private String name(int round) {
        return setup.protocol().name() + "." + setup.protocol().roundName(round);
    }

    private int[] of(int round) {
        int kind = round % messages.length;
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
        if (!domain.complete()) {
            throw new BeyondLimits("messages of " + name(kind)
                    + " may be altered into others without end, since they hold numbers or objects that are no inputs;"
                    + " sample such algorithms");
        }
        return domain.values().stream().mapToInt(step::number).toArray();
    }
}
