package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.Awaiting;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The rule {@code silence}: an inherited {@code enough} never waits for a message that was not sent. A process sends
 * {@link NullMessage#SILENCE} to those that would wait for it in vain, and a round closes once all whom it waits for are heard
 * of. All instances of a process share one.
 *
 * <p>Example: nobody sends in a {@code ToCoordinator} round of five. The other four tell the coordinator so. It closes the round
 * after one message delay, with an empty mailbox and with all five in its heard-of set.
 *
 * <p>No proof is touched, since in the model a process is heard of whether it has something to say or not. Silence follows from
 * the state at the start of the round, and leaves only when that state is on disk, like a message. So a process that restarts
 * says the same again. Silence that is lost costs a timeout, and so do {@link IdlePhases}.
 */
@NullMarked
final class Silence {
    /** By the place of the round. All are unknown where the rule does not apply. */
    private final Awaiting[] awaiting;

    private final boolean hastensPhases;

    Silence(ProcessContext<?> context) {
        boolean applies = context.regime.has(RuntimeRule.SILENCE)
                && context.policy.closing().rule() == Closing.Rule.ENOUGH
                && context.synchroniser == null
                && Awaiting.allowsSilence(context.protocol.spec());
        this.awaiting = context.protocol.rounds().stream()
                .map(round -> applies ? Awaiting.of(round) : Awaiting.UNKNOWN)
                .toArray(Awaiting[]::new);
        this.hastensPhases = context.script == null && Stream.of(awaiting).anyMatch(it -> it != Awaiting.UNKNOWN);
    }

    /** Whether silence can close some round, so that {@link IdlePhases} must rest. A replay closes rounds as its script says. */
    boolean hastensPhases() {
        return hastensPhases;
    }

    /**
     * Whether the arrival of this may teach how long to wait. Silence often follows a timeout of its sender, as when a coordinator
     * has collected no majority. A policy that learned from it would lengthen its timeout with each one that runs out.
     */
    static boolean measuresDelay(Object payload) {
        return payload != NullMessage.SILENCE;
    }

    /** The same for the length of a round that closes. */
    static boolean measuresDelay(Cause cause, Inbox inbox) {
        return cause != Cause.ENOUGH || !inbox.hasSilence();
    }

    /**
     * Those to whom the process owes its silence in the current round, which is at this place. That may include itself.
     *
     * @param announces whether all must learn of the round. Silence then takes the place of that announcement, so that a
     *     coordinator whose queue has caused the timeout does not get both.
     */
    PidSet owedBy(ProcessHost<?> host, int place, Outgoing<?> sent, boolean announces) {
        boolean tellsAll = announces && awaiting[place] != Awaiting.UNKNOWN;
        return (tellsAll ? Awaiting.ALL : awaiting[place]).waitingInVainFor(host, sent);
    }

    /** Whether the current round lacks only messages of which their senders have said that there are none. */
    boolean completes(ProcessHost<?> host, int place, Inbox inbox) {
        return inbox.hasSilence()
                && switch (awaiting[place]) {
                    case UNKNOWN -> false;
                    case ALL, ALL_AT_COORDINATOR ->
                        inbox.size() == host.process().n();
                    case COORDINATOR ->
                        !awaiting[place].awaitedBy(host).and(inbox.heard()).isEmpty();
                };
    }
}
