package sequences;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.sequence.Sequence;
import java.util.List;

// region sequence
public final class Auction extends Sequence<Integer, Integer, Auction.Bids, LastVoting<Integer>> {
    public Auction() {
        super(new Bids(), 1, new LastVoting<>());
    }

    static final class Claims implements Specification<Auction> {
        @Override
        public void specify(Spec<Auction> spec) {
            spec.property("validity", Consensus.validity(p -> p.first().bid));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            Sequence.termination(spec, "all decide", Consensus.allDecided());
        }
    }
    // endregion

    /** Puts out the largest bid that it has heard. */
    static final class Bids extends DecidingProcess<Integer, Integer> {
        int bid;

        @Override
        protected void init(Integer input) {
            bid = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        final class Exchange extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(bid);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                decide(in.isEmpty() ? bid : in.max());
            }
        }

        static final class Claims implements Specification<Bids> {
            @Override
            public void specify(Spec<Bids> spec) {
                spec.invariant("bids stay", (init, now) -> now.forAll(p -> p.bid == init.at(p).bid));
                spec.invariant("outputs are bids", Consensus.validity(p -> p.bid));
            }
        }
    }
}
