package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One height of Tendermint (Buchman, Kwon and Milosevic, "The latest gossip on BFT consensus", 2018).
 *
 * <p>Changed: a quorum is n - f, so that n may exceed 3f + 1; the Byzantine processes are the first f, and only their
 * messages are faulty; of old prevotes a process keeps only the quorums that it saw. Every value is valid. Left out:
 * gossip of late messages, and with it termination.
 */
public final class Tendermint extends DecidingProcess<Integer, Integer> {
    record Proposal(Integer value, int validRound) {}

    /** The value is empty for nil. */
    record Vote(Optional<Integer> value) {}

    @Parameter("Byzantine processes")
    final int f;

    Integer value;
    Integer lockedValue;
    int lockedRound = -1;
    Integer validValue;
    int validRound = -1;
    Map<Integer, Integer> prevoteQuorums = new HashMap<>();
    Integer proposal;
    Integer prevote;
    Integer precommit;

    public Tendermint(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        value = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Propose(), new Prevote(), new Precommit());
    }

    Pid proposer() {
        return rotating(phase());
    }

    final class Propose extends Round<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            if (id().equals(proposer())) {
                out.broadcast(new Proposal(validValue != null ? validValue : value, validRound));
            }
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            proposal = null;
            prevote = null;
            if (!in.has(proposer())) {
                return;
            }
            proposal = in.from(proposer()).value();
            int vr = in.from(proposer()).validRound();
            boolean justified = vr == -1 || (vr >= 0 && vr < phase() && proposal.equals(prevoteQuorums.get(vr)));
            if (justified && (lockedRound <= vr || proposal.equals(lockedValue))) {
                prevote = proposal;
            }
        }
    }

    final class Prevote extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.broadcast(new Vote(Optional.ofNullable(prevote)));
        }

        @Override
        public void update(Mailbox<Vote> in) {
            precommit = null;
            if (proposal != null && in.countOf(new Vote(Optional.of(proposal))) >= n() - f) {
                prevoteQuorums.put(phase(), proposal);
                lockedValue = proposal;
                lockedRound = phase();
                validValue = proposal;
                validRound = phase();
                precommit = proposal;
            }
        }
    }

    final class Precommit extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.broadcast(new Vote(Optional.ofNullable(precommit)));
        }

        @Override
        public void update(Mailbox<Vote> in) {
            if (!decided() && proposal != null && in.countOf(new Vote(Optional.of(proposal))) >= n() - f) {
                decide(proposal);
            }
        }
    }

    static final class Claims implements Specification<Tendermint> {
        @Override
        public void specify(Spec<Tendermint> spec) {
            spec.constrain("n > 3f", p -> p.f >= 0 && p.n() > 3L * p.f);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("a decision", Consensus.someDecided());
        }
    }
}
