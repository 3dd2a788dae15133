package dev.earshot.log.slot;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.message.LogMessage;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This member's process in one slot. Rounds are communication-closed: a message counts in its own round or not at all.
 * The protocol is safe under all heard-of sets, so when a round closes matters only for progress.
 *
 * <p>A round closes when the protocol has heard enough, when all whom it waits for have {@linkplain SlotSilence answered}, or
 * when the coordinator is in a later one. A process begins a
 * new phase only if another is already there or if it {@linkplain #takeOver takes over}, so a follower never disturbs
 * the leader. A message leaves only when the state that it was sent from is durable.
 */
public final class SlotInstance {
    /** What a slot does to the world. */
    public interface Effects {
        /**
         * Sends a message to a process once the ticket is durable.
         *
         * @param mayWait whether the message only announces a decision, and may ride on a later one
         */
        void send(int to, LogMessage message, long ticket, boolean mayWait);

        /**
         * Stores the state of the process, and returns the ticket of that entry.
         *
         * @throws ProtocolException if it cannot be written
         */
        long store(ProcessHost<?> process);

        /** Throws a {@link ProtocolException} if the message cannot be sent. */
        void requireSendable(LogMessage.RoundMessage message);

        /** The process has made a value that cannot be sent or stored, and does nothing more. */
        void failed(String why);
    }

    /**
     * Where a process stands.
     *
     * @param self its number among the n voters, of which 0 is the leader
     */
    public record Place(String log, long slot, int n, int self) {}

    private record Early(int from, LogMessage.RoundMessage message) {}

    private record Sent(int to, int round, LogMessage.OfSlot message) {}

    private final SlotProtocol protocol;
    private final Place place;
    private final Effects effects;
    private final @Nullable SlotObserver observer;
    private final ProcessHost<?> process;
    private final Mailbox.Incoming<Object> inbox;
    private final Outbox.Outgoing<Object> outbox;
    private final SlotSilence silence = new SlotSilence();

    /** The messages of the current phase, for repeating them. */
    private final List<Sent> sent = new ArrayList<>();

    /** Messages of other followers that have overtaken those of the coordinator. */
    private final List<Early> early = new ArrayList<>();

    /** How many of the sent messages have been handed to the effects. */
    private int released;

    /** The phase that the process is in, or has finished. It does not begin the next by itself. */
    private int phase;

    /** Whether it has sent the messages of the current round. */
    private boolean entered;

    /** The round at whose start the state was last stored. */
    private int stored = -1;

    private boolean hasBegun;
    private boolean hasFailed;
    private boolean mustStore;
    private long ticket;
    private @Nullable LogBatch offer;
    private @Nullable LogBatch decision;

    /** A process that has not begun. */
    public SlotInstance(SlotProtocol protocol, Place place, Effects effects, @Nullable SlotObserver observer) {
        this.protocol = protocol;
        this.place = place;
        this.effects = effects;
        this.observer = observer;
        process = protocol.process(place.n(), place.self());
        inbox = new Mailbox.Incoming<>(place.n());
        outbox = new Outbox.Outgoing<>(place.n());
    }

    /**
     * Begins as the leader, and proposes a value in the first phase.
     *
     * @param beforeSync whether the proposal may leave at once, because a restart would skip this slot's first phase
     */
    public void propose(LogBatch value, LogBatch later, boolean beforeSync) {
        check(place.self() == 0, "a follower proposes in the first phase");
        guarded(() -> {
            init(value, later);
            for (int to = 1; offer != null && to < place.n(); to++) {
                effects.send(to, new LogMessage.Offer(place.slot(), value), 0, false);
            }
            run(beforeSync && protocol.mayForget(place.n(), value, later));
        });
    }

    /**
     * A value that cannot be sent or stored fails the process in this slot, as if it had crashed before it stored its
     * state. Other slots and logs go on, and the member may still learn the decision.
     */
    private void guarded(Runnable steps) {
        if (hasFailed) {
            return;
        }
        try {
            steps.run();
        } catch (ProtocolException e) {
            hasFailed = true;
            entered = false;
            decision = mustStore ? null : decision;
            effects.failed(String.valueOf(e.getMessage()));
        }
    }

    /** Begins without proposing. A leader skips the first phase, since it may have proposed there before a crash. */
    public void join(LogBatch input) {
        guarded(() -> {
            init(input, input);
            if (place.self() == 0) {
                skipTo(protocol.rounds());
            }
            run(false);
        });
    }

    private void init(LogBatch first, LogBatch later) {
        begin();
        Object input = protocol.input(first, later);
        offer = protocol.needsOffers() ? first : null;
        process.init(input);
        if (observer != null) {
            observer.started(place.log(), place.slot(), place.n(), place.self(), input);
        }
    }

    private void begin() {
        check(!hasBegun, "the process begins twice");
        hasBegun = true;
    }

    private void check(boolean holds, String otherwise) {
        InvariantException.check(holds, place.slot(), otherwise);
    }

    /** Goes on after a crash, from the stored state at the start of a round. */
    public void resume(int round, @Nullable Object[] state, LogBatch later) {
        begin();
        restore(process, state);
        process.moveTo(round);
        stored = round;
        offer = protocol.needsOffers() ? later : null;
        phase = Math.floorDiv(round - 1, protocol.rounds());
        decision = (LogBatch) process.output().orElse(null);
        if (observer != null) {
            observer.resumed(place.log(), place.slot(), place.self(), round);
        }
        guarded(() -> run(false));
    }

    /** Takes a message of the protocol, or of the process that drives the slot. */
    public void receive(int from, LogMessage.OfSlot message) {
        check(message.slot() == place.slot(), "the process gets a message of another slot");
        check(from >= 0 && from < place.n() && from != place.self(), "a message is not from another voter");
        guarded(() -> handle(from, message));
    }

    private void handle(int from, LogMessage.OfSlot message) {
        if (message instanceof LogMessage.RoundMessage said && overtakes(from, said.round())) {
            early.removeIf(it -> it.from() == from);
            early.add(new Early(from, said));
            return;
        }
        if (message instanceof LogMessage.RoundMessage said) {
            if (decision == null && catchUp(said.round())) {
                if (decision == null) {
                    check(said.round() == process.round(), "a message counts outside its round");
                    inbox.put(from, said.payload());
                }
                run(false);
            }
        } else if (message instanceof LogMessage.Silence said && decision == null && said.round() >= process.round()) {
            silence.add(said.round(), from);
            run(false);
        } else if (message instanceof LogMessage.Wake wake) {
            woken(from, wake.round());
        } else if (message instanceof LogMessage.Ahead ahead && decision == null && catchUp(ahead.round())) {
            run(false);
        }
        for (int i = 0; i < early.size(); i++) {
            if (early.get(i).message().round() <= process.round()) {
                Early due = early.remove(i);
                handle(due.from(), due.message());
                return;
            }
        }
    }

    /** Whether following this message would skip a round in which that of the coordinator may still come. */
    private boolean overtakes(int from, int round) {
        int coordinator = round / protocol.rounds() % place.n();
        return round > process.round()
                && round % protocol.rounds() > 0
                && from != coordinator
                && place.self() != coordinator;
    }

    private void woken(int by, int round) {
        if (decision != null) {
            effects.send(by, new LogMessage.Decided(place.slot(), decision), ticket, false);
        } else if (round / protocol.rounds() < phase) {
            effects.send(by, new LogMessage.Ahead(place.slot(), lastRound()), ticket, false);
        } else {
            if (round / protocol.rounds() == phase) {
                repeatTo(by);
            }
            if (catchUp(round)) {
                run(false);
            }
        }
    }

    /** Moves to the round unless that is over, and says whether it is there. */
    private boolean catchUp(int round) {
        if (round < process.round()) {
            return false;
        }
        if (round / protocol.rounds() > phase) {
            phase = round / protocol.rounds();
            sent.clear();
            released = 0;
        }
        skipTo(round);
        return true;
    }

    /** Moves to the next phase that this process coordinates, and calls the others there. */
    public void takeOver() {
        guarded(this::beginOwnPhase);
    }

    private void beginOwnPhase() {
        int next = phase + 1 + Math.floorMod(place.self() - phase - 1, place.n());
        catchUp(next * protocol.rounds());
        run(false);
        wakeOthers(false);
    }

    /**
     * Acts on a timeout of the process that drives the slot.
     *
     * @param mayClose whether a majority will do, although the protocol would like to hear more
     * @param givesUp whether to leave the phase if repeating its messages has not brought a majority
     */
    public void timedOut(boolean mayClose, boolean givesUp) {
        guarded(() -> expire(mayClose, givesUp));
    }

    private void expire(boolean mayClose, boolean givesUp) {
        boolean closes =
                (mayClose || givesUp) && isInOwnPhase() && 2 * answered().size() > place.n();
        if (closes) {
            close();
            run(false);
        }
        if (isInOwnPhase() && (closes || !givesUp)) {
            wakeOthers(true);
        } else if (decision == null) {
            beginOwnPhase();
        }
    }

    private void wakeOthers(boolean repeats) {
        for (int to = 0; to < place.n() && decision == null; to++) {
            if (to == place.self() || inbox.has(to)) {
                continue;
            }
            if (offer != null) {
                effects.send(to, new LogMessage.Offer(place.slot(), offer), ticket, false);
            }
            if (repeats) {
                repeatTo(to);
            }
            effects.send(to, new LogMessage.Wake(place.slot(), lastRound()), ticket, false);
        }
    }

    private void repeatTo(int to) {
        for (Sent each : sent) {
            if (each.to() == to) {
                effects.send(to, each.message(), ticket, false);
            }
        }
    }

    /** Executes the rounds before this one with what it has, and sends nothing in those that it has not entered. */
    private void skipTo(int round) {
        while (process.round() < round && decision == null) {
            close();
        }
    }

    /** Executes rounds until it has to wait, stores the state, and releases what was sent. */
    private void run(boolean proposesBeforeSync) {
        while (entered || process.round() / protocol.rounds() <= phase) {
            if (!entered) {
                enter();
            }
            if (decision != null || !hasEnough()) {
                break;
            }
            close();
        }
        if (mustStore) {
            ticket = effects.store(process);
            stored = process.round();
            mustStore = false;
        }
        for (; released < sent.size(); released++) {
            Sent each = sent.get(released);
            int round = each.round();
            long after = proposesBeforeSync && protocol.isFirstProposal(round) ? 0 : ticket;
            effects.send(each.to(), each.message(), after, protocol.onlyAnnounces(round));
        }
    }

    private boolean hasEnough() {
        if (process.enough(inbox.mailbox())) {
            return true;
        }
        if (!silence.isIn(process.round())) {
            return false;
        }
        PidSet awaited = protocol.awaiting(process).awaitedBy(process);
        return !awaited.isEmpty() && awaited.isSubsetOf(answered());
    }

    private PidSet answered() {
        return silence.answered(process.round(), inbox.mailbox());
    }

    private void enter() {
        int round = process.round();
        entered = true;
        outbox.clear();
        process.send(outbox);
        for (Pid to : protocol.awaiting(process).waitingInVainFor(process, outbox)) {
            if (to.index() == place.self()) {
                silence.add(round, place.self());
            } else {
                sent.add(new Sent(to.index(), round, new LogMessage.Silence(place.slot(), round)));
            }
        }
        if (outbox.isSilent()) {
            return;
        }
        mustStore |= !protocol.onlyAnnounces(round) || !protocol.isImplied(round, stored);
        for (int to = 0; to < place.n(); to++) {
            Object payload = outbox.to(to);
            if (payload != null && to == place.self()) {
                inbox.put(to, payload);
            } else if (payload != null) {
                LogMessage.RoundMessage message = new LogMessage.RoundMessage(place.slot(), round, payload);
                effects.requireSendable(message);
                sent.add(new Sent(to, round, message));
            }
        }
    }

    private void close() {
        check(decision == null, "the process goes on after its decision");
        int round = process.round();
        process.update(inbox.mailbox());
        if (observer != null) {
            observer.closed(place.log(), place.slot(), place.self(), round, inbox.heard(), protocol.state(process));
        }
        inbox.clear();
        silence.forgetThrough(round);
        entered = false;
        decision = (LogBatch) process.output().orElse(null);
        mustStore |= decision != null && !protocol.isImplied(round, stored);
    }

    private <P extends RoundProcess<?, ?>> void restore(ProcessHost<P> host, @Nullable Object[] state) {
        protocol.fields(host).restore(host.process(), state);
    }

    /** The round that it is in, or the last of the phase that it has finished. */
    public int lastRound() {
        return Math.min(process.round(), (phase + 1) * protocol.rounds() - 1);
    }

    /** Whether it has decided, or may still do so in the present phase. */
    public boolean isRunning() {
        return entered || decision != null;
    }

    private boolean isInOwnPhase() {
        return entered && phase % place.n() == place.self();
    }

    /** What the protocol has decided here. It may be acted on once the {@link #ticket} is durable. */
    public @Nullable LogBatch decision() {
        return decision;
    }

    /** The ticket of the last stored state. */
    public long ticket() {
        return ticket;
    }
}
