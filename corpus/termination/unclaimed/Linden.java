import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * LastVoting with a sticky leader. A process reports to the last proposer that it heard; after some silent phases
 * it reports to the coordinator of the phase instead. Acknowledgements go to all.
 */
public final class Linden extends CoordinatedProcess<Integer, Integer> {
    static final int TIMEOUT = 2;

    record Stamped(Integer x, int ts) {}

    record Proposal(Integer x, Pid from) {}

    Integer x;
    int ts;
    Integer vote;
    boolean commit;
    Pid leader;
    int silent;

    @Override
    protected void init(Integer input) {
        x = input;
        leader = id();
        silent = TIMEOUT;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Confirm());
    }

    final class Collect extends Round<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(silent < TIMEOUT ? leader : coord(), new Stamped(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (in.isMajority()) {
                vote = in.maxBy(Stamped::ts).x();
                commit = true;
            }
        }
    }

    final class Propose extends Round<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            if (commit) {
                out.broadcast(new Proposal(vote, id()));
            }
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            if (!in.isEmpty()) {
                Proposal m = in.any();
                x = m.x();
                ts = phase() + 1;
                leader = m.from();
                silent = 0;
            } else if (silent < TIMEOUT) {
                silent++;
            }
        }
    }

    final class Confirm extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
            commit = false;
        }
    }

    static final class Claims implements Specification<Linden> {
        @Override
        public void specify(Spec<Linden> spec) {
            spec.invariant(
                    "a decision is locked",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()))
                    .after(Linden.Confirm.class);
            spec.invariant(
                    "timestamps are of earlier phases",
                    g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(Linden.Confirm.class);
            spec.invariant(
                    "a phase starts afresh",
                    g -> g.none(p -> p.commit))
                    .after(Linden.Confirm.class);
            spec.invariant(
                    "one proposer at most",
                    g -> g.forAll(p -> g.forAll(q -> !p.commit || !q.commit || p.id() == q.id())));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
