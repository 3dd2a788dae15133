package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Raft with a term for each phase. A candidate wins if its log is up to date, appends an entry, and sends the whole log. */
public final class RaftLog extends CoordinatedProcess<Integer, Integer> {
    record Entry(int term, int command) {}

    List<Entry> log = new ArrayList<>();
    int commitIndex;
    boolean isLeader;

    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Election(), new Append(), new Acknowledge());
    }

    int lastTerm() {
        return log.isEmpty() ? 0 : log.get(log.size() - 1).term();
    }

    final class Election extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(coord(), lastTerm());
        }

        @Override
        public void update(Mailbox<Integer> in) {
            int own = lastTerm();
            isLeader = 2 * in.count(theirs -> theirs <= own) > n();
            if (isLeader) {
                log.add(new Entry(phase() + 1, in.size()));
            }
        }
    }

    final class Append extends FromCoordinator<List<Entry>> {
        @Override
        public void send(Outbox<List<Entry>> out) {
            if (isLeader) {
                out.broadcast(List.copyOf(log));
            }
        }

        @Override
        public void update(Mailbox<List<Entry>> in) {
            if (in.has(coord())) {
                log = new ArrayList<>(in.from(coord()));
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (lastTerm() == phase() + 1) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (isLeader && in.isMajority()) {
                commitIndex = log.size();
            }
        }
    }

    boolean agreesWith(RaftLog other) {
        return IntStream.range(0, log.size())
                .allMatch(i -> i >= commitIndex
                        || i >= other.commitIndex
                        || i >= other.log.size()
                        || log.get(i).equals(other.log.get(i)));
    }

    static final class Claims implements Specification<RaftLog> {
        @Override
        public void specify(Spec<RaftLog> spec) {
            spec.property("state machine safety", g -> g.forAll(p -> g.forAll(p::agreesWith)));
        }
    }
}
