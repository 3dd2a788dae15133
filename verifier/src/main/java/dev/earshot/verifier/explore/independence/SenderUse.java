package dev.earshot.verifier.explore.independence;

import org.jspecify.annotations.NullMarked;

/** What the code of an algorithm can learn of the senders in a mailbox, beyond who is itself or the coordinator. */
@NullMarked
public enum SenderUse {
    /** The order of the messages, and only through {@code any}, {@code maxBy}, iteration, or a condition that throws. */
    CHOICES,
    /** The order of the messages, also through a {@code compareTo} of its own or a coin in a condition. */
    ORDER,
    /** Their names: it asks for their numbers, or goes through a hash table, which they may order. */
    NAMES
}
