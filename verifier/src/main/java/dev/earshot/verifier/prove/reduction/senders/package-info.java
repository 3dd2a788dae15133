/** Relates what a process counts in its mailbox to what the senders hold. */
@NullMarked
package dev.earshot.verifier.prove.reduction.senders;

import org.jspecify.annotations.NullMarked;
