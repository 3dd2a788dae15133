package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One height of Tendermint, after "The latest gossip on BFT consensus" (Buchman, Kwon, Milosevic 2018). The map of
 * polkas is what the rules need of the message log. A quorum is more than (n + f) / 2, which is 2f + 1 at n = 3f + 1.
 * Left out: gossip of old messages (so no termination), timeouts, the skipping of rounds, and the predicate valid().
 */
public final class TendermintHeight extends CoordinatedProcess<Integer, Integer> {
    record Proposal(int value, int validRound) {}

    record Vote(boolean nil, int value) {
        static Vote forNil() {
            return new Vote(true, 0);
        }

        static Vote forValue(int value) {
            return new Vote(false, value);
        }
    }

    @Parameter("Byzantine processes")
    final int f;

    int own;
    Integer lockedValue;
    int lockedRound = -1;
    Integer validValue;
    int validRound = -1;
    final Map<Integer, Integer> polkas = new HashMap<>();
    Proposal proposal;
    Vote vote = Vote.forNil();

    public TendermintHeight(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        own = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Propose(), new Prevote(), new Precommit());
    }

    boolean isQuorum(int votes) {
        return 2 * votes > n() + f;
    }

    boolean mayPrevote(Proposal p) {
        boolean lockedOnIt = lockedValue != null && lockedValue == p.value();
        int vr = p.validRound();
        if (vr == -1) {
            return lockedRound == -1 || lockedOnIt;
        }
        boolean justified = vr >= 0 && vr < phase() && polkas.containsKey(vr) && polkas.get(vr) == p.value();
        return justified && (lockedRound <= vr || lockedOnIt);
    }

    final class Propose extends FromCoordinator<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            if (id().equals(coord())) {
                out.broadcast(new Proposal(validValue != null ? validValue : own, validRound));
            }
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            proposal = in.has(coord()) ? in.from(coord()) : null;
            vote = proposal != null && mayPrevote(proposal) ? Vote.forValue(proposal.value()) : Vote.forNil();
        }
    }

    final class Prevote extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Vote> in) {
            vote = Vote.forNil();
            Mailbox<Vote> polka = in.where(m -> !m.nil() && isQuorum(in.countOf(m)));
            if (polka.isEmpty()) {
                return;
            }
            int v = polka.any().value();
            polkas.put(phase(), v);
            if (proposal != null && proposal.value() == v) {
                lockedValue = v;
                lockedRound = phase();
                validValue = v;
                validRound = phase();
                vote = Vote.forValue(v);
            }
        }
    }

    final class Precommit extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Vote> in) {
            if (proposal != null && !decided() && isQuorum(in.countOf(Vote.forValue(proposal.value())))) {
                decide(proposal.value());
            }
        }
    }

    static final class Claims implements Specification<TendermintHeight> {
        @Override
        public void specify(Spec<TendermintHeight> spec) {
            spec.constrain("n > 3f", p -> p.f >= 0 && p.n() > 3 * p.f);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("a decision", Consensus.someDecided());
        }
    }
}
