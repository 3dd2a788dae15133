package dev.earshot.cli.releases;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import java.util.List;
import java.util.Optional;

/** A user's protocol with records. Frozen journals hold its states: keep its fields, types and behaviour. */
public final class Auction extends DecidingProcess<Auction.Bid, Auction.Bid> {
    /** An input and a result. */
    public record Bid(String bidder, long cents) {}

    enum Stage {
        OPEN,
        SECOND_CALL,
        SOLD
    }

    sealed interface Lead {}

    record Own() implements Lead {}

    record Outbid(Pid by, Optional<Bid> before) implements Lead {}

    Bid best;
    Stage stage;
    Lead lead;

    @Override
    protected void init(Bid input) {
        best = input;
        stage = Stage.OPEN;
        lead = new Own();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Call());
    }

    /** Two calls in which all are heard sell to the highest bid. */
    final class Call extends Round<Bid> {
        @Override
        public void send(Outbox<Bid> out) {
            out.broadcast(best);
        }

        @Override
        public void update(Mailbox<Bid> in) {
            for (int q = 0; q < n(); q++) {
                if (in.has(Pid.of(q)) && in.from(Pid.of(q)).cents() > best.cents()) {
                    lead = new Outbid(Pid.of(q), Optional.of(best));
                    best = in.from(Pid.of(q));
                }
            }
            if (in.size() == n() && stage == Stage.OPEN) {
                stage = Stage.SECOND_CALL;
            } else if (in.size() == n() && stage == Stage.SECOND_CALL) {
                stage = Stage.SOLD;
                decide(best);
            }
        }
    }
}
