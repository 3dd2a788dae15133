import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * One height of Tendermint (Buchman, Kwon and Milosevic, "The Latest Gossip on BFT Consensus", 2018). A nil vote is
 * silence. The first f processes are Byzantine.
 */
public final class TendermintDraft extends CoordinatedProcess<Integer, Integer> {
    record Proposal(int value, int validRound) {}

    @Parameter("1")
    final int f;

    public TendermintDraft(int f) {
        this.f = f;
    }

    int block;
    Integer lockedValue;
    int lockedRound = -1;
    Integer validValue;
    int validRound = -1;
    Integer proposed;
    Integer prevote;

    @Override
    protected void init(Integer input) {
        block = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Propose(), new Prevote(), new Precommit());
    }

    boolean honest() {
        return id().index() >= f;
    }

    /** The value that more than two thirds sent, or null. */
    private Integer quorumValue(Mailbox<Integer> in) {
        if (in.isEmpty()) {
            return null;
        }
        Integer v = in.smallestMostOften();
        return 3 * in.countOf(v) > 2 * n() ? v : null;
    }

    final class Propose extends FromCoordinator<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            if (id().equals(coord())) {
                out.broadcast(new Proposal(validValue != null ? validValue : block, validRound));
            }
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            proposed = null;
            prevote = null;
            if (in.has(coord())) {
                Proposal m = in.from(coord());
                proposed = m.value();
                boolean sawPolka = m.validRound() == validRound && proposed.equals(validValue);
                if (lockedRound == -1 || proposed.equals(lockedValue) || (sawPolka && lockedRound <= m.validRound())) {
                    prevote = proposed;
                }
            }
        }
    }

    final class Prevote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (prevote != null) {
                out.broadcast(prevote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            Integer polka = quorumValue(in);
            if (polka != null) {
                validValue = polka;
                validRound = phase();
                if (polka.equals(proposed)) {
                    lockedValue = polka;
                    lockedRound = phase();
                }
            }
        }
    }

    final class Precommit extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (lockedRound == phase()) {
                out.broadcast(lockedValue);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            Integer v = quorumValue(in);
            if (v != null && !decided()) {
                decide(v);
            }
        }
    }

    static final class Claims implements Specification<TendermintDraft> {
        @Override
        public void specify(Spec<TendermintDraft> spec) {
            spec.constrain("n > 3f", p -> p.f >= 0 && p.n() > 3 * p.f);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property("agreement", g -> g.forAll(p -> !p.honest() || !p.decided()
                    || g.forAll(q -> !q.honest() || !q.decided() || q.decided(p.decision()))));
            spec.step("irrevocability", Consensus.irrevocability());
        }
    }
}
