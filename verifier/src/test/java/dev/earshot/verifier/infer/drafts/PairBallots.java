package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.Comparator;
import java.util.List;

/** Paxos whose ballots are pairs of a counter and an owner, compared lexicographically. */
public final class PairBallots extends CoordinatedProcess<Integer, Integer> {
    record Ballot(int counter, int owner) implements Comparable<Ballot> {
        @Override
        public int compareTo(Ballot o) {
            return counter != o.counter ? Integer.compare(counter, o.counter) : Integer.compare(owner, o.owner);
        }
    }

    record Promise(Ballot accepted, Integer value) {}

    record Accept(Ballot ballot, int value) {}

    static final Ballot NONE = new Ballot(0, 0);
    int input;
    Ballot promised = NONE;
    Ballot accepted = NONE;
    Integer value;
    Ballot mine = NONE;
    boolean granted;
    Integer proposal;

    @Override
    protected void init(Integer v) {
        input = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Promised(), new Propose(), new Accepted());
    }

    final class Prepare extends Round<Ballot> {
        @Override
        public void send(Outbox<Ballot> out) {
            if (id().equals(coord())) {
                out.broadcast(new Ballot(promised.counter() + 1, id().index()));
            }
        }

        @Override
        public void update(Mailbox<Ballot> in) {
            if (id().equals(coord())) {
                mine = new Ballot(promised.counter() + 1, id().index());
            }
            granted = in.has(coord()) && in.from(coord()).compareTo(promised) > 0;
            if (granted) {
                promised = in.from(coord());
            }
        }
    }

    final class Promised extends Round<Promise> {
        @Override
        public void send(Outbox<Promise> out) {
            if (granted) {
                out.send(coord(), new Promise(accepted, value));
            }
        }

        @Override
        public void update(Mailbox<Promise> in) {
            proposal = null;
            if (!in.isMajority()) {
                return;
            }
            Promise best =
                    in.stream().max(Comparator.comparing(Promise::accepted)).get();
            proposal = best.value() == null ? input : best.value();
        }
    }

    final class Propose extends Round<Accept> {
        @Override
        public void send(Outbox<Accept> out) {
            if (proposal != null) {
                out.broadcast(new Accept(mine, proposal));
            }
        }

        @Override
        public void update(Mailbox<Accept> in) {
            granted = in.has(coord()) && in.from(coord()).ballot().compareTo(promised) >= 0;
            if (granted) {
                promised = in.from(coord()).ballot();
                accepted = promised;
                value = in.from(coord()).value();
            }
        }
    }

    final class Accepted extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (granted) {
                out.broadcast(value);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<PairBallots> {
        @Override
        public void specify(Spec<PairBallots> spec) {
            Consensus.claim(spec, p -> p.input);
        }
    }
}
