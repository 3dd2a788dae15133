package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;

/** The Synod: each priest keeps a ledger of all its votes. */
public final class Ledger extends CoordinatedProcess<Integer, Integer> {

    record Vote(int ballot, int decree) {}

    int input;
    int nextBal = -1;
    final List<Vote> ledger = new ArrayList<>();
    Integer decree;

    @Override
    protected void init(Integer v) {
        input = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Next(), new Last(), new Begin(), new Voted());
    }

    Vote last() {
        return ledger.isEmpty() ? new Vote(-1, 0) : ledger.get(ledger.size() - 1);
    }

    final class Next extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord())) {
                out.broadcast(phase());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                nextBal = in.from(coord());
            }
        }
    }

    final class Last extends ToCoordinator<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            if (nextBal == phase()) {
                out.send(coord(), last());
            }
        }

        @Override
        public void update(Mailbox<Vote> in) {
            decree = null;
            if (in.isMajority()) {
                Vote b = in.maxBy(Vote::ballot);
                decree = b.ballot() < 0 ? input : b.decree();
            }
        }
    }

    final class Begin extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (decree != null) {
                out.broadcast(decree);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && nextBal == phase()) {
                ledger.add(new Vote(phase(), in.from(coord())));
            }
        }
    }

    final class Voted extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (last().ballot() == phase()) {
                out.broadcast(last().decree());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<Ledger> {
        @Override
        public void specify(Spec<Ledger> spec) {
            Consensus.claim(spec, p -> p.input);
        }
    }
}
