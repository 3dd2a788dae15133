/** Quorum arguments with liars: few sets are compared, each by its honest members and by its liars. */
@NullMarked
package dev.earshot.verifier.prove.reduction.quorums;

import org.jspecify.annotations.NullMarked;
