import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Majority voting (Thomas): endorse one proposal for good. */
public final class OspreyEchoVoting extends DecidingProcess<Integer, Integer> {
    int proposal, endorsed;
    boolean voted;

    @Override protected void init(Integer input) { proposal = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Offer(), new Echo()); }

    final class Offer extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            out.broadcast(proposal);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                endorsed = in.max();
                voted = true;
            }
        }
    }

    final class Echo extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (voted) out.broadcast(endorsed);
        }
        @Override public void update(Mailbox<Integer> in) {
            for (Integer v : in) {
                if (in.countOf(v) > n() / 2) {
                    decide(v);
                    break;
                }
            }
        }
    }

    static final class Claims implements Specification<OspreyEchoVoting> {
        @Override public void specify(Spec<OspreyEchoVoting> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("validity", Consensus.validity(p -> p.proposal));
        }
    }
}
