package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.schemes.Schemes;
import org.jspecify.annotations.Nullable;

/**
 * A side of a ground count, of which the reasons in one model need at least so many members.
 *
 * @param cost that of those reasons
 * @param mailbox the one whose messages are counted, if any
 */
record LargeSet(
        Schemes.Side side,
        Apply count,
        long size,
        int cost,
        @Nullable Cell mailbox) {
    /** The binding under which the count's condition speaks of the process. */
    Binding at(Term process) {
        return Binding.of(side.count(), count).with(0, process);
    }

    /** Whether the process is a member, if need be after guesses. */
    boolean achieves(Term process, Valuation valuation) {
        return valuation.achieves(side.count().body(), side.isInside() ? 1 : 0, at(process));
    }

    /** 1 if the process is a member, 0 if it is none, and else {@link Valuation#OPEN}. */
    long membership(Term process, Valuation valuation) {
        long value = valuation.of(side.count().body(), at(process));
        return value == Valuation.OPEN || side.isInside() ? value : 1 - value;
    }
}
