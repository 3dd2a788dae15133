package dev.earshot.specs.sequence;

import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.SequenceSpecBuilder;
import dev.earshot.specs.Spec;
import dev.earshot.specs.StateClaim;
import java.util.List;
import java.util.Optional;

/**
 * Runs one protocol for a fixed number of phases, and then a second one whose input is the output of the first.
 *
 * <p>At that <em>handover</em> every process must have an output. The first part then keeps its state, and the second
 * counts its rounds and phases from 0. A sequence has no state or rounds of its own. Its specification starts with all
 * that the parts assume and claim, and its own claims are proved from that.
 *
 * <p>This runs one phase of an algorithm {@code Bids}, and lets LastVoting decide between its outputs:
 *
 * <pre>{@code
 * public final class Auction extends Sequence<Integer, Integer, Auction.Bids, LastVoting<Integer>> {
 *     public Auction() {
 *         super(new Bids(), 1, new LastVoting<>());
 *     }
 *     // ...
 * }
 * }</pre>
 *
 * @param <I> the input, which goes to the first part
 * @param <O> the output
 * @param <A> the class of the first part
 * @param <B> the class of the second part
 */
public abstract class Sequence<I, O, A extends RoundProcess<I, ?>, B extends RoundProcess<?, O>>
        extends RoundProcess<I, O> {
    /**
     * Joins two new processes.
     *
     * @param first the first part
     * @param phases how many phases it runs after its opening rounds, at least 1
     * @param second the second part
     */
    protected Sequence(A first, int phases, B second) {
        SequenceDriver.join(this, first, phases, second);
    }

    /** The first part, for claims and for {@link #output}. */
    @SuppressWarnings("unchecked")
    public final A first() {
        return (A) SequenceDriver.first(this);
    }

    /** The second part. Its state means nothing until {@link #handedOver}. */
    @SuppressWarnings("unchecked")
    public final B second() {
        return (B) SequenceDriver.second(this);
    }

    /** Whether the second part has started. */
    public final boolean handedOver() {
        return SequenceDriver.handedOver(this);
    }

    /** The output of the second part, once it has started. Override it to compute the output from both parts. */
    @Override
    @SuppressWarnings("unchecked")
    protected Optional<O> output() {
        return handedOver() ? (Optional<O>) SequenceDriver.output(second()) : Optional.empty();
    }

    @Override
    protected final void init(I input) {
        SequenceDriver.init(this, input);
    }

    @Override
    protected final List<Round<?>> openingRounds() {
        return SequenceDriver.rounds(this, true);
    }

    @Override
    protected final List<Round<?>> rounds() {
        return SequenceDriver.rounds(this, false);
    }

    /**
     * Claims that the good phases of the second part lead to a goal of the sequence, for each termination of that part.
     *
     * @throws dev.earshot.specs.ProtocolException if the second part claims no termination
     */
    public static <P extends Sequence<?, ?, ?, ?>> void termination(Spec<P> spec, String name, StateClaim<P> goal) {
        SequenceSpecBuilder.terminate(spec, name, goal);
    }
}
