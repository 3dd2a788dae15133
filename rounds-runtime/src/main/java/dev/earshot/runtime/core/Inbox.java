package dev.earshot.runtime.core;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.PidSet;
import java.util.BitSet;

/**
 * Whom a process has heard of in the current round: those whose messages came, and those that said that they sent it
 * nothing.
 */
final class Inbox {
    private final Incoming<Object> messages;
    /** Made when somebody sends nothing. */
    private BitSet silent;

    private int silentCount;
    /** How many of those have said so in a quick round. */
    private int silences;

    Inbox(int n) {
        this.messages = new Incoming<>(n);
    }

    /** Takes what the process sent; false if something of it is here. */
    boolean put(int from, Object payload) {
        if (silentCount > 0 && silent.get(from)) {
            return false;
        }
        if (!(payload instanceof NullMessage)) {
            return messages.put(from, payload);
        }
        if (messages.has(from)) {
            return false;
        }
        if (silent == null) {
            silent = new BitSet();
        }
        silent.set(from);
        silentCount++;
        silences += payload == NullMessage.SILENCE ? 1 : 0;
        return true;
    }

    /** Whether the process has been heard of. */
    boolean has(int process) {
        return messages.has(process) || silentCount > 0 && silent.get(process);
    }

    /** The slots behind the {@link #mailbox}. */
    Incoming<Object> messages() {
        return messages;
    }

    /** What an algorithm sees. */
    Mailbox<Object> mailbox() {
        return messages.mailbox();
    }

    /** The number of processes heard of. */
    int size() {
        return messages.size() + silentCount;
    }

    /** Whether {@link NullMessage#SILENCE} has come. */
    boolean hasSilence() {
        return silences > 0;
    }

    /** Whether nothing has come but {@link NullMessage#SILENCE}. */
    boolean isIdle() {
        return size() == silences;
    }

    PidSet heard() {
        return silentCount == 0 ? messages.heard() : messages.heard().or(PidSet.ofWords(silent.toLongArray()));
    }

    void clear() {
        messages.clear();
        if (silentCount > 0) {
            silent.clear();
            silentCount = 0;
            silences = 0;
        }
    }
}
