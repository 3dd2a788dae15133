package dev.earshot.specs.lockstep;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.values.ValueCopier;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * One process on its own, for testing a round on given fields and messages. {@link Scenario#isolate} makes it. No claim is
 * checked, since claims are about the whole group, and what the code throws reaches the test as it is.
 *
 * @param <P> the process
 * @since 0.8.0
 */
@NullMarked
public final class IsolatedProcess<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final ProcessHost<P> host;

    IsolatedProcess(Protocol<P> protocol, ProcessHost<P> host) {
        this.protocol = protocol;
        this.host = host;
    }

    /** The process itself, whose fields a test can read and set. */
    public P process() {
        return host.process();
    }

    /** Sets the number of the next round, as {@link RoundProcess#round} gives it: from 0, through all phases. The fields stay as they are. */
    public IsolatedProcess<P> moveTo(int round) {
        if (round < 0) {
            throw new IllegalArgumentException("there is no round " + round + "; rounds count from 0");
        }
        host.moveTo(round);
        return this;
    }

    /** Runs {@code send} of the next round, and gives the messages by the index of their receiver. */
    public Map<Integer, Object> send() {
        Outbox.Outgoing<Object> out = new Outbox.Outgoing<>(process().n());
        host.send(out);
        Map<Integer, Object> sent = new TreeMap<>();
        for (int receiver = 0; receiver < process().n(); receiver++) {
            if (out.to(receiver) != null) {
                sent.put(receiver, out.to(receiver));
            }
        }
        return Collections.unmodifiableMap(sent);
    }

    /**
     * Runs {@code update} of the next round on exactly these messages, by the index of their sender, and moves on by one round.
     *
     * @throws IllegalArgumentException if a sender is not in the group, or a message is not of the round's type
     */
    public IsolatedProcess<P> update(Map<Integer, ?> messages) {
        Mailbox.Incoming<Object> in = new Mailbox.Incoming<>(process().n());
        MessageTypes types = new MessageTypes(protocol);
        messages.forEach((index, message) -> {
            Pid sender = Scenario.member(index, process().n());
            if (!types.accepts(protocol.roundOrder().place(host.round()), message)) {
                throw new IllegalArgumentException(
                        "the message " + StateFields.show(message) + " of " + sender + " is not of the type of round "
                                + protocol.roundName(host.round()) + "; moveTo(...) chooses another round");
            }
            in.put(sender.index(), message);
        });
        host.update(in.mailbox());
        return this;
    }

    /** The current output of the process, if any. */
    public Optional<?> output() {
        return host.output().map(output -> ValueCopier.copyOfResult(output, null));
    }

    /** The process, its next round and its fields. */
    @Override
    public String toString() {
        return process().id() + " before " + protocol.roundName(host.round()) + ": "
                + protocol.fields().print(process());
    }
}
