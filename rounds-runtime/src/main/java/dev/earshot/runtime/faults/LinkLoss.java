package dev.earshot.runtime.faults;

import org.jspecify.annotations.NullMarked;

/** How messages are lost on some links, in place of the loss of the whole network. */
@NullMarked
public record LinkLoss(LinkSet links, Loss loss) {}
